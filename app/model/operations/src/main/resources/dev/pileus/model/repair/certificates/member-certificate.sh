# shellcheck shell=sh
# Carries out one step of the renewal of a member's server.crt and server.key. Each step can be repeated, and leaves a
# matching pair wherever it is interrupted. No key is printed or leaves the state directory.
# Arguments: STATE-DIRECTORY, and "stage SUBJECT", "show", "log-in ADDRESS...", "use old|new" or "discard".
set -eu
export LC_ALL=C
umask 077
cd "$1"
work=pileus-renewal

# Replaces $2 at once by a copy of the file $1.
put_copy() {
    rm -f $work/next
    cp -pL "$1" $work/next
    sync $work/next
    mv -fT $work/next "$2"
    sync . $work
}

# Replaces $2 at once by a link to $1.
put_link() {
    rm -f $work/next
    ln -s "$1" $work/next
    mv -fT $work/next "$2"
    sync . $work
}

same() { [ -e "$2" ] && [ "$(cat "$1")" = "$(cat "$2")" ]; }

installed() {
    for pair in old new; do
        if same server.crt $work/$pair/server.crt; then echo $pair; fi
    done
}

discard() {
    rm -rf $work.tmp
    [ ! -e $work ] || mv -T $work $work.tmp
    rm -rf $work.tmp
}

# Keeps the pairs of an interrupted renewal, unless the member has been given a third one since.
stage() {
    if [ -z "$(installed)" ]; then
        discard
        mkdir -p $work.tmp/old $work.tmp/new
        cp -pL server.crt server.key $work.tmp/old
        host=$(uname -n | tr -cd 'A-Za-z0-9.-' | cut -c 1-59)
        printf '%s\n' '[req]' 'distinguished_name=name' '[name]' '[member]' \
            'basicConstraints=critical,CA:FALSE' 'keyUsage=critical,digitalSignature,keyEncipherment' \
            'extendedKeyUsage=serverAuth,clientAuth' "subjectAltName=DNS:$host,IP:127.0.0.1,IP:::1" >$work.tmp/config
        openssl req -x509 -config $work.tmp/config -extensions member -subj "$1/CN=root@$host" -days 3650 -sha384 \
            -newkey ec -pkeyopt ec_paramgen_curve:secp384r1 -nodes \
            -keyout $work.tmp/new/server.key -out $work.tmp/new/server.crt
        chmod 644 $work.tmp/new/server.crt
        sync $work.tmp/old/* $work.tmp/new/* $work.tmp/old $work.tmp/new $work.tmp
        mv -T $work.tmp $work
    fi
}

show() {
    openssl x509 -in $work/old/server.crt
    openssl x509 -in $work/new/server.crt
}

# Prints the addresses of the members that trust the new pair. The request holds no secret, so no server is verified.
log_in() {
    for address; do
        if printf 'GET /1.0 HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n' "$address" |
            timeout 10 openssl s_client -quiet -connect "$address" -cert $work/new/server.crt -key $work/new/server.key 2>/dev/null |
            grep -aq '"auth": *"trusted"'; then
            echo "$address"
        fi
    done
}

# Two files cannot be renamed at once, so both first become links through a third one, which a single rename turns.
use() {
    present=$(installed)
    [ -n "$present" ] || { echo "server.crt has changed during the renewal"; exit 1; }
    put_link "$present" $work/current
    for kind in crt key; do
        # In a cluster that an early LXD has formed, the cluster certificate is a link to the first member's.
        [ ! -L cluster.$kind ] || ! same cluster.$kind server.$kind || put_copy cluster.$kind cluster.$kind
        put_link $work/current/server.$kind server.$kind
    done
    put_link "$1" $work/current
    for kind in crt key; do
        put_copy server.$kind server.$kind
    done
}

case $2 in
    stage) stage "$3" ;;
    show) show ;;
    log-in) shift 2 && log_in "$@" ;;
    use) use "$3" ;;
    discard) discard ;;
esac
