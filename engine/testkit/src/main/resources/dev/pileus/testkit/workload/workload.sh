#!/bin/sh
# The service of DataWorkload; runs in the container, under busybox.
# Each round commits to the database, counts on the root, counts on the volume and renames a file, in this order.
# The writer's own state is in /dev, which no backup holds and no restart keeps.
set -eu
data=/srv/data

journal=/mnt/volume/journal

# After `split`, the database's journal is a file of the volume, mounted beside the database. SQLite must not delete it.
# A copy or a restart lacks the mount, and gets the journal moved there.
mode=
# shellcheck disable=SC3013 # busybox has -ef
if [ $journal -ef $data/app.db-journal ]; then
    mode='PRAGMA journal_mode=TRUNCATE;'
elif [ -e $journal ]; then
    mv $journal $data/app.db-journal
fi

sql() { sqlite3 -bail -cmd '.timeout 60000' -cmd 'PRAGMA synchronous=OFF' $data/app.db "$1"; }

# Brings the counters and the file's name to round $1. A counter changes in a single write.
publish() {
    printf '%-10d\n' "$1" 1<>$data/counter
    printf '%-10d\n' "$1" 1<>/mnt/volume/counter
    token=$data/inbox$(($1 % 2))/token-$1
    [ -e "$token" ] || mv $data/inbox?/token-* "$token"
}

create() {
    mkdir -p $data/inbox0 $data/inbox1
    : >$data/inbox0/token-0
    sql "CREATE TABLE progress(round); INSERT INTO progress VALUES (0);
         CREATE TABLE items(id INTEGER PRIMARY KEY, body); CREATE INDEX bodies ON items(body);
         INSERT INTO items SELECT value, randomblob(60) FROM generate_series(1, 10000)"
    publish 0
}

write() {
    trap 'rmdir /dev/workload.alive' EXIT
    round=$(sql 'SELECT round FROM progress')
    publish "$round" # a shutdown may have ended the last round early
    while [ -e /dev/workload.wanted ]; do
        round=$((round + 1))
        sql "$mode BEGIN; UPDATE progress SET round = $round;
             UPDATE items SET body = randomblob(60) WHERE id IN
                 (SELECT 1 + abs(random() % 10000) FROM generate_series(1, 20)); COMMIT"
        publish $round
        sleep 0.1
    done
}

# Waits until the writer has completed a round that began after this call.
advance() {
    goal=$(($(cat /mnt/volume/counter) + 2))
    while [ $(($(cat /mnt/volume/counter))) -lt $goal ]; do
        [ -d /dev/workload.alive ] || { echo "No writer: $(cat /dev/workload.log)" >&2 && exit 1; }
        sleep 0.05
    done
}

case $1 in
create) create ;;
split)
    : >$journal
    : >$data/app.db-journal
    mount --bind $journal $data/app.db-journal
    ;;
write) write ;;
advance) advance ;;
start)
    : >/dev/workload.wanted
    if mkdir /dev/workload.alive 2>/dev/null; then
        setsid "$0" write </dev/null >/dev/workload.log 2>&1 &
    fi
    advance
    ;;
stop)
    rm -f /dev/workload.wanted
    while [ -d /dev/workload.alive ]; do sleep 0.05; done
    ;;
check)
    verdict=$(sql 'PRAGMA integrity_check' 2>&1) || verdict="failed: $verdict"
    echo "$verdict"
    [ "$verdict" = ok ]
    ;;
moment)
    sql 'SELECT round FROM progress'
    cat $data/counter /mnt/volume/counter
    find $data -name 'token-*' | sed 's/.*-//'
    ;;
*) exit 2 ;;
esac
