package dev.pileus.desktop.activity;

import dev.pileus.desktop.activity.Activity.OngoingWork;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.cluster.operations.OperationWork.OperationProgress;
import dev.pileus.model.cluster.operations.RunningOperation;
import dev.pileus.model.cluster.state.OperationKind;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Builds the display texts of server operations.
public final class WorkTexts {
    /// The speed with which servers end a progress text, as in `rootfs: 42% (34.66MB/s)`.
    private static final Pattern SPEED = Pattern.compile(" ?\\([\\d.]+ ?\\w*B/s\\)");

    private WorkTexts() {}

    /// Returns an operation's title, e.g. "Restoring node2".
    public static Phrase title(OperationWork work) {
        return switch (work) {
            case OperationWork.Evacuating(var member) -> Phrase.of("activity.evacuating", member);
            case OperationWork.Restoring(var member) -> Phrase.of("activity.restoring", member);
            case OperationWork.Healing() -> Phrase.of("activity.healing");
            case OperationWork.OnInstance(var verb, var instance) ->
                    Phrase.of(key(verb), instance.name());
            case OperationWork.Other(var description) -> Phrase.verbatim(description);
        };
    }

    /// Returns the title of an operation by the name under which the history stores its kind.
    static Phrase title(String stored, String subject) {
        return switch (stored) {
            case "returning" -> title(new OperationWork.Restoring(subject));
            case "restoring" -> Phrase.of(key(OperationWork.Verb.RESTORING), subject);
            default -> Phrase.of("activity." + stored, subject);
        };
    }

    /// Returns the progress text, e.g. "5 of 7 instances · Migrating "web-07" to "node4" · 62
    /// MB/s"; may be empty.
    public static Phrase detail(OperationProgress progress) {
        var parts = new ArrayList<Phrase>();
        progress.count()
                .ifPresent(
                        count -> parts.add(Phrase.of("activity.count", count.done(), count.all())));
        var step =
                progress.bytesPerSecond().isPresent()
                        ? SPEED.matcher(progress.step()).replaceAll("")
                        : progress.step();
        if (!step.isEmpty()) {
            parts.add(Phrase.verbatim(step));
        }
        progress.bytesPerSecond()
                .ifPresent(rate -> parts.add(Phrase.of("activity.rate", new Phrase.Bytes(rate))));
        return new Phrase.Joined(" · ", parts);
    }

    /// Returns a verb's message key. Restoring an instance from a snapshot needs a different text
    /// from restoring an evacuated member.
    private static String key(OperationWork.Verb verb) {
        return verb == OperationWork.Verb.RESTORING
                ? "activity.restoringinstance"
                : "activity." + verb.name().toLowerCase(Locale.ROOT).replace("_", "");
    }

    static OngoingWork row(RunningOperation operation) {
        return new OngoingWork(
                operation.id(),
                title(operation.work()),
                detail(operation.progress()),
                operation.progress().share(),
                operation.progress().left(),
                operation.cancellable(),
                isSession(operation.work()),
                Optional.empty());
    }

    private static boolean isSession(OperationWork work) {
        return switch (work) {
            case OperationWork.OnInstance(var verb, var _) -> verb == OperationWork.Verb.EXECUTING;
            case OperationWork.Other(var description) -> OperationKind.of(description).isSession();
            default -> false;
        };
    }
}
