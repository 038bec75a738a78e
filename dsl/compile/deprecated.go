package compile

// Programs that compile a schedule and walk it with the deprecated methods of engine.Machine do not import engine/walk themselves.
import _ "dlock/engine/walk" // registers their implementation
