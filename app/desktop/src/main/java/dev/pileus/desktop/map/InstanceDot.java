package dev.pileus.desktop.map;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.store.InstanceKey;

/// One instance on a card.
///
/// @param status the status string from the server
record InstanceDot(String project, String name, String status, Tone tone) {
    /// The colours of dots, in the order in which a bar stacks them.
    enum Tone {
        RUNNING,
        BUSY,
        FROZEN,
        STOPPED,
        FAULTY
    }

    static InstanceDot of(Instance instance, boolean memberAnswers) {
        var tone = tone(instance.statusCode());
        // The server reports Error for every instance of an offline member, although their real
        // state is unknown.
        if (tone == Tone.FAULTY && !memberAnswers) {
            tone = Tone.STOPPED;
        }
        return new InstanceDot(instance.project(), instance.name(), instance.status(), tone);
    }

    InstanceKey key() {
        return new InstanceKey(project, name);
    }

    private static Tone tone(int statusCode) {
        return switch (statusCode) {
            case StatusCode.RUNNING, StatusCode.READY, StatusCode.THAWED -> Tone.RUNNING;
            case StatusCode.FROZEN -> Tone.FROZEN;
            case StatusCode.STOPPED -> Tone.STOPPED;
            case StatusCode.ERROR -> Tone.FAULTY;
            default -> Tone.BUSY;
        };
    }
}
