// Sets the wall clock of one Go program 60 s ahead while its working directory has a file "fast".
// For LD_PRELOAD on x86-64; link it with the symbol version LINUX_2.6.
// Time namespaces do not cover that clock, and libfaketime does not reach Go, which calls the
// vDSO directly. This library therefore offers itself as the vDSO.
#include <elf.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static long call(long number, long first, long second) {
    __asm__ volatile("syscall" : "+a"(number) : "D"(first), "S"(second) : "rcx", "r11", "memory");
    return number;
}

long __vdso_clock_gettime(long clock, struct timespec *time) {
    long result = call(SYS_clock_gettime, clock, (long) time);
    if (clock == CLOCK_REALTIME && call(SYS_access, (long) "fast", F_OK) == 0) {
        time->tv_sec += 60;
    }
    return result;
}

// Maps the file again, since Go expects an image that has not been relocated.
__attribute__((constructor)) static void install(int argc, char **argv, char **environment) {
    int file = open(getenv("LD_PRELOAD"), O_RDONLY);
    void *image = mmap(0, lseek(file, 0, SEEK_END), PROT_READ | PROT_EXEC, MAP_PRIVATE, file, 0);
    close(file);
    while (*environment++) {}
    for (Elf64_auxv_t *entry = (void *) environment; entry->a_type != AT_NULL; entry++) {
        if (entry->a_type == AT_SYSINFO_EHDR) {
            entry->a_un.a_val = (uint64_t) image;
        }
    }
}
