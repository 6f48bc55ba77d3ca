package dev.pileus.cloud.preseed;

import dev.pileus.base.Sizes;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.HostReport.Disk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/// Chooses disks by an expression such as `size > 100GiB && type == nvme`. Ambiguous expressions
/// are refused, since a wrong reading erases a disk.
///
/// @param find the expression as it was written
/// @param min the fewest disks that it must choose, on all servers together
/// @param max the most disks that it may choose, on all servers together
/// @param wipe whether it also chooses disks that hold data
public record DiskFilter(String find, Predicate<Disk> test, int min, int max, boolean wipe) {
    private static final List<String> TYPES = List.of("nvme", "ssd", "hdd", "loop");
    private static final List<String> BUSES =
            List.of("sata", "scsi", "usb", "virtio", "mmc", "xen", "cdrom");
    private static final List<String> TEXTS =
            List.of(
                    "device",
                    "device_id",
                    "device_path",
                    "wwn",
                    "serial",
                    "firmware_version",
                    "pci_address",
                    "usb_address");
    private static final List<String> NUMBERS = List.of("block_size", "numa_node", "rpm");
    private static final List<String> FLAGS = List.of("removable", "read_only", "mounted");
    private static final List<String> TRUE = List.of("true", "t", "1");
    private static final List<String> FALSE = List.of("false", "f", "0");
    private static final Pattern CLAUSE =
            Pattern.compile(
                    """
                    \\s*+ (!?) \\s*+ (\\w++) \\s*+ (==|!=|<=|>=|<|>) \\s*+
                    (?: '([^']*+)' | "([^"]*+)" | ([^\\s&|'"]++ (?: \\s (?i:[kmgtp]i?b) \\b )?) )
                    \\s*+ (&&|\\|\\||$)
                    """,
                    Pattern.COMMENTS);

    /// Parses comparisons that are all joined by `&&`, or all by `||`.
    ///
    /// @param line of the expression, for errors
    static Predicate<Disk> parse(String find, int line) {
        var clauses = new ArrayList<Predicate<Disk>>();
        var joints = new HashSet<String>();
        var match = CLAUSE.matcher(find);
        while (true) {
            if (!match.lookingAt()) {
                throw CloudException.of("preseed.filter.syntax", line);
            }
            var value = match.group(match.group(4) != null ? 4 : match.group(5) != null ? 5 : 6);
            var clause = clause(match.group(2), match.group(3), value, line);
            clauses.add(match.group(1).isEmpty() ? clause : clause.negate());
            if (match.group(7).isEmpty()) {
                break;
            }
            joints.add(match.group(7));
            match.region(match.end(), find.length());
        }
        if (joints.size() > 1) {
            throw CloudException.of("preseed.filter.mixed", line);
        }
        return joints.contains("||")
                ? disk -> clauses.stream().anyMatch(clause -> clause.test(disk))
                : disk -> clauses.stream().allMatch(clause -> clause.test(disk));
    }

    private static Predicate<Disk> clause(String field, String operator, String value, int line) {
        var word = value.toLowerCase(Locale.ROOT);
        Function<Disk, String> attribute = disk -> attribute(disk, field);
        return switch (field) {
            case "size" ->
                    number(
                            Disk::size,
                            operator,
                            Sizes.parsePreseed(value)
                                    .orElseThrow(
                                            () -> CloudException.of("preseed.size", line, value)));
            case "type" -> {
                if (!TYPES.contains(word) && !BUSES.contains(word)) {
                    throw CloudException.of(
                            "preseed.choice", line, field, names(List.of(TYPES, BUSES)));
                }
                yield text(TYPES.contains(word) ? Disk::type : attribute, operator, value, line);
            }
            case "model" -> text(Disk::model, operator, value, line);
            case "id" -> text(disk -> disk.path().replaceFirst(".*/", ""), operator, value, line);
            case String _ when TEXTS.contains(field) -> text(attribute, operator, value, line);
            case String _ when NUMBERS.contains(field) -> {
                if (!value.matches("\\d{1,18}")) {
                    throw CloudException.of("preseed.filter.number", line, field, value);
                }
                yield number(
                        disk -> Long.parseLong(attribute.apply(disk)),
                        operator,
                        Long.parseLong(value));
            }
            case String _ when FLAGS.contains(field) -> {
                if (!TRUE.contains(word) && !FALSE.contains(word)) {
                    throw CloudException.of("preseed.choice", line, field, "true, false");
                }
                yield text(attribute, operator, String.valueOf(TRUE.contains(word)), line);
            }
            default ->
                    throw CloudException.of(
                            "preseed.filter.field",
                            line,
                            field,
                            names(List.of(TEXTS, NUMBERS, FLAGS)));
        };
    }

    private static String names(List<List<String>> groups) {
        return groups.stream().flatMap(List::stream).collect(Collectors.joining(", "));
    }

    /// Throws if the server does not report the field: `serial != X` would otherwise match disk X.
    private static String attribute(Disk disk, String field) {
        return Optional.ofNullable(disk.attributes().get(field))
                .orElseThrow(() -> CloudException.of("preseed.filter.unreported", field));
    }

    private static Predicate<Disk> number(ToLongFunction<Disk> field, String operator, long value) {
        return switch (operator) {
            case "==" -> disk -> field.applyAsLong(disk) == value;
            case "!=" -> disk -> field.applyAsLong(disk) != value;
            case "<" -> disk -> field.applyAsLong(disk) < value;
            case "<=" -> disk -> field.applyAsLong(disk) <= value;
            case ">" -> disk -> field.applyAsLong(disk) > value;
            default -> disk -> field.applyAsLong(disk) >= value;
        };
    }

    /// Returns a case-insensitive test of a disk's text field. The value matches literally, or as a
    /// regular expression in which `%` stands for any text.
    private static Predicate<Disk> text(
            Function<Disk, String> field, String operator, String value, int line) {
        if (!operator.equals("==") && !operator.equals("!=")) {
            throw CloudException.of("preseed.filter.operator", line, operator);
        }
        // Rejects a `*` that does not follow a dot: "Samsung*" is meant as a wildcard, but would
        // match "Samsun" and any number of "g".
        if (value.replace(".*", "").contains("*")) {
            throw CloudException.of("preseed.filter.pattern", line, value);
        }
        try {
            var pattern = Pattern.compile(value.replace("%", ".*"), Pattern.CASE_INSENSITIVE);
            // As in MicroCloud, "^Acme" matches a beginning, and "900$" an end.
            var matches =
                    value.startsWith("^") || value.endsWith("$")
                            ? pattern.asPredicate()
                            : pattern.asMatchPredicate();
            Predicate<Disk> equal =
                    disk ->
                            field.apply(disk).equalsIgnoreCase(value)
                                    || matches.test(field.apply(disk));
            return operator.equals("==") ? equal : equal.negate();
        } catch (PatternSyntaxException malformed) {
            throw CloudException.of("preseed.filter.pattern", line, value);
        }
    }
}
