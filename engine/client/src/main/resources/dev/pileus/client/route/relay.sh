#!/bin/sh
# Usage: relay.sh [SOCKET]
# Joins standard input and output to a daemon's socket. Reports the outcome on standard error.
fail() {
    echo "pileus-relay $*" >&2
    exit 1
}
[ -n "$1" ] || set -- /run/incus/unix.socket /var/lib/incus/unix.socket \
    /var/snap/lxd/common/lxd/unix.socket /var/lib/lxd/unix.socket \
    /var/lib/pileus/engine/unix.socket
found=
for socket; do
    folder=${socket%/*}
    while [ ! -e "$folder/" ]; do folder=${folder%/*}; done
    if [ -S "$socket" ] || [ ! -x "$folder/" ]; then
        found=$socket
        break
    fi
done
[ -n "$found" ] || fail NO_SOCKET "$@"
[ -w "$found" ] || fail SOCKET_FORBIDDEN "$found"
echo pileus-relay
if command -v perl >/dev/null; then
    exec perl -MSocket -e '
$path = shift;
socket(S, AF_UNIX, SOCK_STREAM, 0) && connect(S, pack_sockaddr_un($path))
    or die "pileus-relay ", $!{ECONNREFUSED} ? "TARGET_REFUSES" : "SOCKET_FORBIDDEN", " $path\n";
defined($child = fork) or die;
print STDERR "pileus-relay OPEN $path\n" if $child;
($from, $to) = $child ? (*S, *STDOUT) : (*STDIN, *S);
binmode $from; binmode $to; select $to; $| = 1;
print $bytes while sysread $from, $bytes, 65536;
shutdown S, 2 unless $child;
kill TERM, $child if $child' "$found"
fi
command -v python3 >/dev/null || fail NO_RELAY "$found"
exec python3 -I -c '
import os, socket, sys, threading
path, daemon = sys.argv[1], socket.socket(socket.AF_UNIX)
try: daemon.connect(path)
except ConnectionRefusedError: sys.exit("pileus-relay TARGET_REFUSES " + path)
except OSError: sys.exit("pileus-relay SOCKET_FORBIDDEN " + path)
print("pileus-relay OPEN", path, file=sys.stderr, flush=True)
def send():
    for data in iter(lambda: os.read(0, 65536), b""): daemon.sendall(data)
    daemon.shutdown(socket.SHUT_RDWR)
threading.Thread(target=send, daemon=True).start()
for data in iter(lambda: daemon.recv(65536), b""):
    sys.stdout.buffer.write(data)
    sys.stdout.buffer.flush()' "$found"
