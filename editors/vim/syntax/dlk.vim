" Colours of dlock schedules, made by `go generate ./editors` of the words of the language; do not edit.
if exists('b:current_syntax')
  finish
endif

syntax iskeyword 48-57,65-90,95,97-122,181,192-255
syntax match dlkName /\<\k\+\%([-.]\k\+\)\+/ transparent contains=NONE
syntax match dlkNumber /\<[0-9]\%([.][0-9]\|[0-9_a-zµ]\)*\>\%([-.]\k\)\@!/
syntax match dlkServer /\<s[0-9]\+\>\%([-.]\k\)\@!/
syntax match dlkWord /\<\%(and\|answered\|by\|checked\|from\|guarded\|in\|min\|max\|nobody\|none\|not\|of\|off\|or\|over\|resource\|sometimes\|step\|stop\|to\|until\|valid\|for\|empty\|wiped\|frozen\|version\|before\|once\|majority\|strict\|grant\|all\|confirmed\|everywhere\|counters\|ordered\|server\|caller\|observed\|counted\|poll\|queue\|early\|late\|renewal\|deadline\|silent\|watch\|skip\|send\|kept\|dropped\|expiry\)\>\%([-.]\k\)\@!/
syntax match dlkClaim /\<\%(expect\|final\|value\|holds\|believes\|never\|blocked\|token\|grants\|writes\|effects\|wasted\|idle\|clean\|iff\|always\)\>\%([-.]\k\)\@!/
syntax match dlkLine /\<\%(scenario\|lock\|let\|at\|every\|when\|steps\|use\|me\|run\|ask\|sweep\|explore\|any\|maybe\|where\|ties\)\>\%([-.]\k\)\@!/
syntax match dlkProfile /\<\%(redsync\|redisson\|etcd\|zookeeper\|consul\|kubernetes\|postgres\)\>\%([-.]\k\)\@!/
syntax match dlkSetting /\<\%(servers\|quorum\|fencing\|leases\|handback\|tokens\|validity\|judge\|reentrant\|permits\|initial\|waiting\|horizon\|upgrade\|profile\)\>\%([-.]\k\)\@!/
syntax match dlkOutcome /\<\%(granted\|denied\|renewed\|lost\|released\|expired\|taken\|accepted\|rejected\|yes\|no\|unheard\|skipped\|heard\|done\|connected\)\>\%([-.]\k\)\@!/
syntax match dlkSuffix /\<\%(ttl\|on\|rate\|retry\|shared\|afresh\|wait\|steal\|give[ \t]\+up\|timeout\|as\|recreate\|if\|unless\|guard\|arrives\|reply\|tries\)\>\%([-.]\k\)\@!/
syntax match dlkVerb /\<\%(acquire\|renew\|release\|read\|append\|write\|do\|check\|notice\|assume\|pause\|crash\|watchdog\|connect\|keepalive\|disconnect\|restart\|clock\|revoke\|forget\|cut\|heal\)\>\%([-.]\k\)\@!/
syntax match dlkLaw /\<\%(overlap\|unfair\|starvation\|deadlock\|orphan\)\>\%([-.]\k\)\@!/
syntax match dlkWord /\<\%(caller-ttl\)\>\%([-.]\k\)\@!/
syntax match dlkSetting /\<\%(fence-at\|lock-delay\|owner-check\|queue-grace\|renew-deadline\|loss-notice\|renew-overdue\|renew-retry\|restart-leases\|drift-percent\|timeout-percent\|ttl-factor\|delay-after\|crash-closes\|deadlock-check\)\>\%([-.]\k\)\@!/
syntax match dlkLaw /\<\%(double-hold\|double-belief\|stale-write\|lost-update\|unlocked-write\|done-twice\|token-regress\|refused-holder\)\>\%([-.]\k\)\@!/
syntax match dlkComment /\%(#\|\/\/\).*/
syntax match dlkText /"\%(\\.\|[^"\\]\)*"\?/

highlight default link dlkClaim Keyword
highlight default link dlkComment Comment
highlight default link dlkLaw Special
highlight default link dlkLine Statement
highlight default link dlkNumber Number
highlight default link dlkOutcome Constant
highlight default link dlkProfile Constant
highlight default link dlkServer Identifier
highlight default link dlkSetting Type
highlight default link dlkSuffix Keyword
highlight default link dlkText String
highlight default link dlkVerb Function
highlight default link dlkWord Keyword

let b:current_syntax = 'dlk'
