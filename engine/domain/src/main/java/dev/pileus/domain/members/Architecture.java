package dev.pileus.domain.members;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Processor architectures; `nodes.arch` stores their numbers.
public enum Architecture {
    /// Not yet announced by the member, or not recognized.
    UNKNOWN(0, ""),
    I686(1, "i686", "i386", "i586", "386", "x86", "generic_32"),
    X86_64(2, "x86_64", "amd64", "generic_64", "x86_64_v1", "x86_64_v2", "x86_64_v3", "x86_64_v4"),
    ARMV7L(3, "armv7l", "armhf", "armhfp", "armv7", "armv7a_hardfp", "armv7a_vfpv3_hardfp"),
    AARCH64(4, "aarch64", "arm64", "arm64_generic"),
    PPC(5, "ppc", "powerpc"),
    PPC64(6, "ppc64", "powerpc64"),
    PPC64LE(7, "ppc64le", "ppc64el"),
    S390X(8, "s390x"),
    MIPS(9, "mips", "mipsel", "mipsle"),
    MIPS64(10, "mips64", "mips64el", "mips64le"),
    RISCV32(11, "riscv32"),
    RISCV64(12, "riscv64"),
    ARMV6L(13, "armv6l", "armel", "arm"),
    ARMV8L(14, "armv8l"),
    LOONGARCH64(15, "loongarch64", "loong64");

    private final int number;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> names;

    Architecture(int number, String... names) {
        this.number = number;
        this.names = List.of(names);
    }

    /// Returns the architecture with this number in `nodes.arch`, or `UNKNOWN`.
    public static Architecture of(long number) {
        return Arrays.stream(values())
                .filter(architecture -> architecture.number == number)
                .findFirst()
                .orElse(UNKNOWN);
    }

    /// Returns the architecture for a kernel's or a distribution's name, or `UNKNOWN`.
    public static Architecture named(String name) {
        var word = name.toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(architecture -> architecture.names.contains(word))
                .findFirst()
                .orElse(UNKNOWN);
    }

    public int number() {
        return number;
    }

    /// Returns the name used in the REST API, which is the kernel's.
    public String word() {
        return names.getFirst();
    }

    /// Returns all names of the architecture: that of the REST API, followed by the aliases that
    /// distributions use.
    public List<String> names() {
        return names;
    }

    /// Returns the REST API's names of the architectures that a host of this architecture can run:
    /// its own, then its predecessors, newest first. Empty for `UNKNOWN`.
    public List<String> runnable() {
        return switch (this) {
            case UNKNOWN -> List.of();
            case X86_64 -> List.of(word(), I686.word());
            case AARCH64 -> List.of(word(), ARMV8L.word(), ARMV7L.word(), ARMV6L.word());
            case ARMV8L -> List.of(word(), ARMV7L.word(), ARMV6L.word());
            case ARMV7L -> List.of(word(), ARMV6L.word());
            case PPC64 -> List.of(word(), PPC.word());
            case MIPS64 -> List.of(word(), MIPS.word());
            default -> List.of(word());
        };
    }
}
