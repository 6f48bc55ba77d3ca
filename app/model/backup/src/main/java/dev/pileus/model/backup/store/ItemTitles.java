package dev.pileus.model.backup.store;

import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Shows each volume's [BackupItem#label] in a remark as its [BackupItem#title]. Symbolic messages
/// keep the labels, since saved plans are compared by them. Phrases of equal labels are equal.
public record ItemTitles(List<String> labels, int most) implements Function<Messages, String> {
    private static final Pattern VOLUME =
            Pattern.compile("([^/]+)/([^/]+)/(buckets/)?([^/]+?)(?:@([^/@]+))?");

    public ItemTitles {
        labels = List.copyOf(labels);
    }

    public static Phrase of(String label) {
        return of(List.of(label), 1);
    }

    /// Lists the first `most` titles, and counts the rest. Leaves any other name as it is.
    public static Phrase of(List<String> labels, int most) {
        return labels.stream().anyMatch(VOLUME.asMatchPredicate())
                ? new Phrase.Told(new ItemTitles(labels, most))
                : Phrase.firstOf(labels, most, ", ");
    }

    @Override
    public String apply(Messages messages) {
        // Symbolic messages return the key in place of its text.
        boolean symbolic = messages.text(BackupItem.VOLUME_TITLE).equals(BackupItem.VOLUME_TITLE);
        var names =
                symbolic
                        ? labels
                        : labels.stream().map(label -> messages.text(title(label))).toList();
        return messages.text(Phrase.firstOf(names, most, ", "));
    }

    private static Phrase title(String label) {
        var volume = VOLUME.matcher(label);
        if (!volume.matches()) {
            return Phrase.verbatim(label);
        }
        var member = Objects.requireNonNullElse(volume.group(5), "");
        var kind = volume.group(3) == null ? BackupItem.Kind.VOLUME : BackupItem.Kind.BUCKET;
        return BackupItem.title(kind, volume.group(1), volume.group(2), volume.group(4), member);
    }
}
