package dev.pileus.model.text;

import java.time.Clock;
import java.util.List;

/// Thrown when a request is refused, or fails before it has changed anything.
public class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Remark> remarks;

    public RefusedException(List<Remark> remarks) {
        super(remarks.getFirst().sentences().in(new Messages(Language.ENGLISH, Clock.systemUTC())));
        this.remarks = List.copyOf(remarks);
    }

    public RefusedException(Phrase why) {
        this(List.of(new Remark(Tone.DANGER, why)));
    }

    /// Returns the reasons; at least one.
    public List<Remark> remarks() {
        return remarks;
    }
}
