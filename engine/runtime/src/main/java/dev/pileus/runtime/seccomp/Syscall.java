package dev.pileus.runtime.seccomp;

import java.util.Optional;
import java.util.stream.Stream;

/// The system calls that can be intercepted, with their numbers on each architecture.
enum Syscall {
    MKNOD(133, 14, 14, -1),
    MKNODAT(259, 297, 324, 33),
    SETXATTR(188, 226, 226, 5),
    LSETXATTR(189, 227, 227, 6),
    FSETXATTR(190, 228, 228, 7);

    private static final int AUDIT_ARCH_X86_64 = 0xc000_003e;
    private static final int AUDIT_ARCH_I386 = 0x4000_0003;
    private static final int AUDIT_ARCH_ARM = 0x4000_0028;
    private static final int AUDIT_ARCH_AARCH64 = 0xc000_00b7;
    private static final int AUDIT_ARCH_RISCV64 = 0xc000_00f3;

    private final int amd64;
    private final int i386;
    private final int arm;
    private final int generic;

    Syscall(int amd64, int i386, int arm, int generic) {
        this.amd64 = amd64;
        this.i386 = i386;
        this.arm = arm;
        this.generic = generic;
    }

    static Optional<Syscall> of(int architecture, int number) {
        return Stream.of(values())
                .filter(call -> number >= 0 && call.number(architecture) == number)
                .findFirst();
    }

    private int number(int architecture) {
        return switch (architecture) {
            case AUDIT_ARCH_X86_64 -> amd64;
            case AUDIT_ARCH_I386 -> i386;
            case AUDIT_ARCH_ARM -> arm;
            case AUDIT_ARCH_AARCH64, AUDIT_ARCH_RISCV64 -> generic;
            default -> -1;
        };
    }
}
