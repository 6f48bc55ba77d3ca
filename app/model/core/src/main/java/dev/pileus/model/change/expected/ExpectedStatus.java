package dev.pileus.model.change.expected;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;

/// Expects the status of an instance. One that is gone counts as stopped, since a stop deletes an
/// ephemeral instance.
///
/// @param status the [StatusCode] for stopped, frozen or running
public record ExpectedStatus(InstanceKey key, int status) implements Postcondition {
    @Override
    public Phrase expected() {
        return Phrase.of(
                switch (status) {
                    case StatusCode.STOPPED -> "readback.expect.stopped";
                    case StatusCode.FROZEN -> "readback.expect.frozen";
                    default -> "readback.expect.runs";
                },
                key.title());
    }

    @Override
    public ResultFinding attribute(ResultFinding finding) {
        return finding.about(key.project(), key.name());
    }

    @Override
    public ResultFinding check(Reading now) {
        var found = new InstanceReads(now).instance(key);
        if (found.isEmpty()) {
            var gone = Phrase.of("plan.result.gone", key.title(), 1);
            return status != StatusCode.STOPPED
                    ? ResultFinding.differs(gone, Phrase.of("readback.gone.remedy"))
                            .downIf(status == StatusCode.RUNNING)
                    : ResultFinding.holds(gone);
        }
        var instance = found.get();
        if (status == (instance.isRunning() ? StatusCode.RUNNING : instance.statusCode())) {
            return ResultFinding.holds();
        }
        return instance.statusCode() == StatusCode.ERROR
                ? unknown(instance).soFar()
                : differs(instance, expected()).downIf(status == StatusCode.RUNNING).soFar();
    }

    static ResultFinding differs(Instance instance, Phrase expected) {
        return ResultFinding.differs(
                Phrase.of(
                        "readback.status",
                        InstanceKey.of(instance).title(),
                        instance.status(),
                        expected),
                Phrase.of("readback.status.remedy"));
    }

    /// Returns the finding for the status `Error`, which the instances of a silent member have.
    static ResultFinding unknown(Instance instance) {
        return ResultFinding.notConfirmed(
                Phrase.of("readback.status.unknown", InstanceKey.of(instance).title()),
                Phrase.of("readback.status.error", instance.location()));
    }
}
