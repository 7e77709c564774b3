list | grep -q name
list | grep name >/dev/null
list | grep -E -m 1 name
list || grep -q name file
