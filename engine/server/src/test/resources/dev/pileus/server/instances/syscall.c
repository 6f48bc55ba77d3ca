// Makes one system call that busybox has no applet for, and prints its result.
// Usage: syscall mknodat DIRECTORY NAME | syscall [l|f]setxattr PATH NAME VALUE
// With CAPS, a hexadecimal mask, it keeps only those effective capabilities.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/xattr.h>
#include <unistd.h>

static int call(char **words) {
    switch (words[1][0]) {
    case 'm': return mknodat(open(words[2], O_PATH), words[3], S_IFCHR | 0666, makedev(1, 3));
    case 'l': return lsetxattr(words[2], words[3], words[4], 1, 0);
    case 'f': return fsetxattr(open(words[2], O_RDONLY), words[3], words[4], 1, 0);
    default: return setxattr(words[2], words[3], words[4], 1, 0);
    }
}

int main(int count, char **words) {
    if (getenv("CAPS")) {
        struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
        struct __user_cap_data_struct sets[2];
        syscall(SYS_capget, &header, sets);
        sets[0].effective = strtoul(getenv("CAPS"), NULL, 16);
        syscall(SYS_capset, &header, sets);
    }
    puts(call(words) == 0 ? "OK" : strerrorname_np(errno));
}
