package dev.pileus.model.compare;

import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// A property in which members are compared. Its values are texts that are the same in every
/// language.
///
/// @param name of the network, driver, key or feature; empty for a kind that has only one trait
public record Trait(Kind kind, String name) implements Comparable<Trait> {
    static final String UP = "up";
    static final String MISSING = "missing";
    static final String SET = "set";
    static final String UNSET = "unset";
    static final String YES = "yes";
    static final String NO = "no";
    static final String NONE = "none";

    /// The values that are translated.
    private static final List<String> WORDS =
            List.of(UP, "down", MISSING, SET, UNSET, YES, NO, NONE);

    private static final int NAMED_FLAGS = 2;

    private static final Comparator<Trait> ORDER =
            Comparator.comparing(Trait::kind).thenComparing(Trait::name);

    /// The kinds of traits, in the order of their rows. Scripts and stored mutes use the names.
    public enum Kind {
        PARENT_STATE,
        PARENT_MTU,
        BRIDGE_STATE,
        BRIDGE_MTU,
        ID_RANGE,
        STORAGE_DRIVER,
        REBOOT,
        UPDATES,
        KERNEL,
        INSTALLED_KERNEL,
        DAEMON,
        INSTANCE_DRIVER,
        SYSTEM,
        FIREWALL,
        SCHEDULER,
        KEY,
        SYSCTL,
        KERNEL_FEATURE,
        LXC_FEATURE,
        ARCHITECTURE,
        PROCESSOR,
        CPU_FLAGS,
        THREADS,
        MEMORY;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// Returns whether [DifferenceRules] can find that a difference of this kind matters.
        boolean canMatter() {
            return switch (this) {
                case PARENT_STATE,
                        PARENT_MTU,
                        BRIDGE_STATE,
                        BRIDGE_MTU,
                        ID_RANGE,
                        STORAGE_DRIVER,
                        KEY ->
                        true;
                default -> false;
            };
        }

        /// Returns whether the trait is the state of a host interface.
        public boolean isLinkState() {
            return this == PARENT_STATE || this == BRIDGE_STATE;
        }
    }

    public Trait(Kind kind) {
        this(kind, "");
    }

    /// Returns a name that is the same in every language, such as `parent_mtu:lan`.
    public String id() {
        return name.isEmpty() ? kind.word() : kind.word() + ":" + name;
    }

    public Phrase title() {
        return Phrase.of("compare.trait." + kind.name(), name);
    }

    /// Returns one of this trait's values as it is shown.
    public Phrase text(String value) {
        if (WORDS.contains(value)) {
            return Phrase.of("compare.value." + value);
        }
        return switch (kind) {
            case UPDATES -> Phrase.of("compare.packages", Integer.parseInt(value));
            case ID_RANGE -> IdRanges.text(value);
            case MEMORY -> new Phrase.Bytes(Long.parseLong(value));
            case CPU_FLAGS -> Phrase.firstOf(List.of(value.split(" ", -1)), NAMED_FLAGS, ", ");
            default -> Phrase.verbatim(value);
        };
    }

    @Override
    public int compareTo(Trait other) {
        return ORDER.compare(this, other);
    }
}
