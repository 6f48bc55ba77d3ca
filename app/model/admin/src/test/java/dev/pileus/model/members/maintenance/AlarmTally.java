package dev.pileus.model.members.maintenance;

import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Counts the plans of a run by the start risks that they named, and by how they ended.
public final class AlarmTally {
    private final Map<String, Integer> counts = new TreeMap<>();
    private final Map<String, Integer> verdicts = new TreeMap<>();

    /// Counts the verdict of one read-back, or one forward that was left behind.
    void note(String verdict) {
        verdicts.merge(verdict, 1, Integer::sum);
    }

    Map<String, Integer> verdicts() {
        return verdicts;
    }

    /// Counts one plan.
    ///
    /// @param alarms the remarks of its start risks
    /// @return whether it was right: no alarm without a fault, a failure after a certain alarm, and
    ///   none without an alarm
    boolean count(boolean faulty, List<Remark> alarms, boolean succeeded) {
        boolean certain = alarms.stream().anyMatch(one -> one.tone() == Tone.DANGER);
        var said = certain ? "will fail" : alarms.isEmpty() ? "no alarm" : "may fail";
        counts.merge(
                String.join(
                        "/",
                        faulty ? "fault" : "no fault",
                        said,
                        succeeded ? "succeeded" : "failed"),
                1,
                Integer::sum);
        return alarms.isEmpty() ? succeeded : faulty && !(certain && succeeded);
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
