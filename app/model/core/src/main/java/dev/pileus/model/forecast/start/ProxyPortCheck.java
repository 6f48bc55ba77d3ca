package dev.pileus.model.forecast.start;

import dev.pileus.api.Flags;
import dev.pileus.model.forecast.start.Arrival.Device;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// Finds the proxy devices whose listen address another instance holds on the target. With `nat`
/// both start, and only one gets the traffic.
record ProxyPortCheck(Residents residents) implements StartCheck {
    @Override
    public boolean concerns(Arrival arrival) {
        return arrival.devices("proxy").findAny().isPresent();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return residents
                .beside(arrival)
                .filter(Residents.Resident::runs)
                .flatMap(other -> Device.of(other.instance()))
                .flatMap(taken -> arrival.devices("proxy").flatMap(own -> conflict(own, taken)));
    }

    private static Stream<Cause> conflict(Device own, Device taken) {
        boolean nat = Flags.isOn(own.get("nat")) || Flags.isOn(taken.get("nat"));
        return ProxyListener.withNat(own)
                .filter(one -> ProxyListener.withNat(taken).filter(one::conflictsWith).isPresent())
                .map(one -> Cause.certain(Hazard.PORT, one.text()))
                .map(cause -> nat ? cause.doubted().inService() : cause)
                .stream();
    }
}
