#!/bin/sh
# Usage: master.sh DIRECTORY COMMAND...
# Runs the command until standard input ends, as it does when the console is killed, and then
# removes the directory. Standard output ends when the command does.
directory=$1
shift
trap : HUP INT TERM
(
    trap 'kill "$!"' HUP TERM
    "$@" >/dev/null 2>>"$directory/log" &
    wait
    : >"$directory/ended"
) &
exec >/dev/null
read -r _
[ -e "$directory/ended" ] || kill "$!"
wait
rm -rf "$directory"
