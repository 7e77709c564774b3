# What the launcher says. Sentences go to stderr; stdout is for what was asked for.

say() {
    printf '%s\n' "$*" >&2
}

# Bad usage, or a missing thing: says what to do about it.
refuse() {
    say "orrery: $*"
    exit 2
}

# Asks before anything is installed. Without a terminal, only --yes gives permission.
user_agrees() {
    [ "$yes" != yes ] || return 0
    local answer
    [ -t 0 ] && read -r -p "Install them now? [Y/n] " answer && [[ $answer =~ ^(y|Y|yes)?$ ]]
}
