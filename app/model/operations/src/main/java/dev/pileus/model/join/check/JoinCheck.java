package dev.pileus.model.join.check;

import dev.pileus.model.definitions.DiskCheck;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// The result of one comparison between a joining server and the cluster.
///
/// @param finding a sentence; empty if the check has passed
/// @param advice what to do about it; may be empty
public record JoinCheck(Level level, Topic topic, Phrase finding, Phrase advice) {
    private static final String TEXTS = "joining.check.";

    /// The results, the worst first.
    public enum Level {
        OBSTACLE(Tone.DANGER),
        WARNING(Tone.CAUTION),
        UNCHECKED(Tone.CAUTION),
        FINE(Tone.OK);

        private final Tone tone;

        Level(Tone tone) {
            this.tone = tone;
        }

        public Tone tone() {
            return tone;
        }
    }

    /// What is compared. Its methods take the key of a finding, below `joining.check.`; that of the
    /// advice ends with `.advice`.
    ///
    /// @param server the server's value; may be empty
    /// @param cluster the cluster's value; may be empty
    public record Topic(Phrase title, String server, String cluster) {
        public static Topic of(String id, Object... arguments) {
            return new Topic(Phrase.of("joining.topic." + id, arguments), "", "");
        }

        Topic comparing(String ofServer, String ofCluster) {
            return new Topic(title, ofServer, ofCluster);
        }

        JoinCheck fine() {
            return new JoinCheck(Level.FINE, this, Phrase.verbatim(""), Phrase.verbatim(""));
        }

        public JoinCheck obstacle(Remark remark) {
            return new JoinCheck(Level.OBSTACLE, this, remark.headline(), remark.detail());
        }

        public JoinCheck obstacle(String key, Object... arguments) {
            return result(Level.OBSTACLE, key, arguments);
        }

        public JoinCheck warning(Remark remark) {
            return new JoinCheck(Level.WARNING, this, remark.headline(), remark.detail());
        }

        public JoinCheck warning(String key, Object... arguments) {
            return result(Level.WARNING, key, arguments);
        }

        JoinCheck unchecked(String key, Object... arguments) {
            return result(Level.UNCHECKED, key, arguments);
        }

        JoinCheck ofDisk(DiskCheck.Finding finding) {
            var level =
                    switch (finding.level()) {
                        case OBSTACLE -> Level.OBSTACLE;
                        case WARNING -> Level.WARNING;
                        case UNCHECKED -> Level.UNCHECKED;
                    };
            return new JoinCheck(
                    level, this, finding.remark().headline(), finding.remark().detail());
        }

        private JoinCheck result(Level level, String key, Object[] arguments) {
            return new JoinCheck(
                    level,
                    this,
                    Phrase.of(TEXTS + key, arguments),
                    Phrase.of(TEXTS + key + ".advice", arguments));
        }
    }

    public boolean isObstacle() {
        return level == Level.OBSTACLE;
    }

    public Remark remark() {
        return new Remark(level.tone(), finding, advice);
    }

    /// Returns the worst of some checks, with the findings of all warnings that are as bad.
    static JoinCheck worst(List<JoinCheck> checks) {
        var worst = Collections.min(checks, Comparator.comparing(JoinCheck::level));
        var peers = checks.stream().filter(check -> check.level == worst.level).toList();
        return peers.size() == 1 || worst.isObstacle()
                ? worst
                : new JoinCheck(
                        worst.level,
                        worst.topic,
                        new Phrase.Joined(" ", peers.stream().map(JoinCheck::finding).toList()),
                        worst.advice);
    }

    /// Lists the first few names, and counts the rest.
    static Phrase some(Collection<String> names) {
        return Phrase.firstOf(List.copyOf(names), 8, ", ");
    }
}
