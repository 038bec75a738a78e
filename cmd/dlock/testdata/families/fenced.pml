/* fenced.dlk as a model written for this family alone: it checks stale-write, and counts nothing.
 * Arrivals and the stall are decided lazily, times are countdowns, and a finished client is cleared.
 * With -DUNFENCED the assertion must fail. */
#define N    3
#define TTL  10
#define LAST 30

mtype = { away, asks, reads, appends, releases, done };

mtype pc[N];
bit   due[N];
byte  token[N];
byte  now;   /* while somebody is still away */
byte  stall; /* of client 0, so far */
byte  owner, left, counter, highest;

#ifdef UNFENCED
#define FENCE(c) true
#else
#define FENCE(c) (token[c] >= highest)
#endif

/* Whether a client may let this tick pass. */
#define IDLE(c) (!due[c] || pc[c] == away && now < LAST || c == 0 && pc[c] == appends && stall < LAST)

inline act(c) {
	due[c] = 0;
	if
	:: pc[c] == away || pc[c] == asks ->
		if
		:: left == 0 -> owner = c; left = TTL; counter++; token[c] = counter; pc[c] = reads
		:: else -> pc[c] = asks
		fi
	:: pc[c] == reads -> pc[c] = appends
	:: pc[c] == appends ->
		if
		:: FENCE(c) -> assert(token[c] >= highest); highest = token[c]
		:: else
		fi;
		token[c] = 0; pc[c] = releases; stall = (c == 0 -> 0 : stall)
	:: pc[c] == releases ->
		if
		:: owner == c -> left = 0; owner = 0
		:: else
		fi;
		pc[c] = done
	fi
}

active proctype family() {
	d_step { pc[0] = asks; pc[1] = away; pc[2] = away; due[0] = 1; due[1] = 1; due[2] = 1 }
	do
	:: d_step { due[0] -> act(0) }
	:: d_step { due[1] -> act(1) }
	:: d_step { due[2] -> act(2) }
	:: d_step { IDLE(0) && IDLE(1) && IDLE(2) ->
		stall = stall + (pc[0] == appends && due[0]);
		now = (pc[1] == away || pc[2] == away -> now + 1 : 0);
		left = (left > 0 -> left - 1 : 0);
		due[0] = pc[0] != done; due[1] = pc[1] != done; due[2] = pc[2] != done
	}
	od
}
