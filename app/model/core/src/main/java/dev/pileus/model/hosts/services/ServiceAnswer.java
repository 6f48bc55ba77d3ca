package dev.pileus.model.hosts.services;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What one [HostService] says about the absence of some members.
///
/// @param ground the evidence, in sentences
/// @param faults the current faults of the service, independent of the absent members
/// @param at when the service was asked; empty if the answer follows from the cluster's state
public record ServiceAnswer(State state, Phrase ground, List<Fault> faults, Optional<Instant> at) {
    public ServiceAnswer {
        faults = List.copyOf(faults);
    }

    /// From the best to the worst.
    public enum State {
        YES,
        UNKNOWN,
        /// No, since the service has no redundancy. It returns with the member and loses no data,
        /// so an administrator may accept the interruption.
        INTERRUPTS,
        NO
    }

    /// A fault that a service reports about itself.
    ///
    /// @param key the same for as long as the fault lasts
    /// @param awaited whether a rolling maintenance waits for its end after each turn
    /// @param local whether it shows only in the answer about one member
    public record Fault(String key, boolean error, boolean awaited, boolean local, Phrase text) {
        Fault(String key, boolean error, boolean awaited, Phrase text) {
            this(key, error, awaited, false, text);
        }

        /// Returns an awaited warning about the host that was asked.
        static Fault onHost(String key, Phrase text) {
            return new Fault(key, false, true, true, text);
        }
    }

    static ServiceAnswer of(State state, String key, Object... arguments) {
        return new ServiceAnswer(state, Phrase.of(key, arguments), List.of(), Optional.empty());
    }

    ServiceAnswer with(List<Fault> found) {
        return new ServiceAnswer(state, ground, found, at);
    }

    ServiceAnswer askedAt(Instant time) {
        return new ServiceAnswer(state, ground, faults, Optional.of(time));
    }

    /// Returns the worse answer, or this one if they are equal, with the faults of both.
    ServiceAnswer and(ServiceAnswer other) {
        return (other.state.compareTo(state) > 0 ? other : this)
                .with(Stream.concat(faults.stream(), other.faults.stream()).toList());
    }

    public boolean isYes() {
        return state == State.YES;
    }

    public boolean isNo() {
        return state == State.NO || state == State.INTERRUPTS;
    }

    public Tone tone() {
        return isYes() ? Tone.OK : isNo() ? Tone.DANGER : Tone.CAUTION;
    }
}
