"""Mounts the folder argv[1] on argv[2] without its modes, as CIFS and exFAT do by default."""
import os
import sys
from ctypes import CDLL, CFUNCTYPE, c_char_p, c_int, c_long, c_size_t, c_void_p
from ctypes import cast, get_errno, memmove, sizeof, string_at

ROOT = os.fsencode(sys.argv[1])
LIBC = CDLL(None, use_errno=True)
OPERATIONS = (c_void_p * 27)()  # struct fuse_operations of libfuse 2, up to readdir
CALLBACKS = []


def operation(index, *types):
    def register(function):
        def call(path, *arguments):
            try:
                return function(ROOT + path, *arguments) or 0
            except OSError as failure:
                return -failure.errno

        CALLBACKS.append(CFUNCTYPE(c_int, c_char_p, *types)(call))
        OPERATIONS[index] = cast(CALLBACKS[-1], c_void_p)

    return register


operation(0, c_void_p)(lambda path, stat: LIBC.lstat(path, c_void_p(stat)) and -get_errno())
operation(3)(lambda path: os.mknod(path, 0o100755))
operation(4)(lambda path: os.mkdir(path, 0o755))
operation(5)(os.unlink)
operation(6)(os.rmdir)
operation(8, c_char_p)(lambda path, other: os.rename(path, ROOT + other))
operation(10)(lambda path: 0)  # chmod
operation(12, c_long)(os.truncate)
operation(13)(lambda path: 0)  # utime


@operation(15, c_void_p, c_size_t, c_long)
def read(path, buffer, size, offset):
    with open(path, "rb") as file:
        data = os.pread(file.fileno(), size, offset)
    memmove(buffer, data, len(data))
    return len(data)


@operation(16, c_void_p, c_size_t, c_long)
def write(path, buffer, size, offset):
    with open(path, "r+b") as file:
        return os.pwrite(file.fileno(), string_at(buffer, size), offset)


@operation(26, c_void_p, CFUNCTYPE(c_int, c_void_p, c_char_p, c_void_p, c_long))
def readdir(path, buffer, add):
    for name in os.listdir(path):
        add(buffer, name, None, 0)


os.umask(0o022)
WORDS = [b"open-share", b"-f", b"-s", b"-oallow_other,hard_remove", os.fsencode(sys.argv[2])]
sys.exit(
    CDLL("libfuse.so.2").fuse_main_real(
        len(WORDS), (c_char_p * len(WORDS))(*WORDS), OPERATIONS, c_size_t(sizeof(OPERATIONS)), None
    )
)
