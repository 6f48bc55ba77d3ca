package dev.pileus.model.forecast.start;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds what a target lacks for a virtual machine: QEMU, or CPU threads. A container starts
/// without the CPUs to which it is pinned.
record HypervisorCheck(ClusterImage image) implements StartCheck {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

    @Override
    public boolean coversCopy() {
        return true;
    }

    @Override
    public boolean concerns(Arrival arrival) {
        return arrival.instance().isVirtualMachine()
                || (arrival.runs() && arrival.instance().setting("limits.cpu").matches(".*[-,].*"));
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        boolean machine = arrival.instance().isVirtualMachine();
        if (machine && Availability.lacksQemu(image, arrival.target())) {
            var cause = Cause.certain(Hazard.QEMU, "");
            return Stream.of(arrival.moves() ? cause.duringCopy() : cause);
        }
        var limit = arrival.instance().setting("limits.cpu");
        var tooFew = Cause.possible(Hazard.CPU, limit);
        int threads = image.processorsOf(arrival.target());
        return threads > 0
                        && threads < needed(limit)
                        && threads < image.processorsOf(arrival.instance().location())
                ? Stream.of(machine ? tooFew : tooFew.inService())
                : Stream.empty();
    }

    /// Returns the threads that a host needs for a count such as `4`, or a set such as `0-3,8`.
    private static int needed(String limit) {
        int highest =
                NUMBER.matcher(limit)
                        .results()
                        .mapToInt(one -> Integer.parseInt(one.group()))
                        .max()
                        .orElse(0);
        return NUMBER.matcher(limit).matches() || limit.contains("=") ? highest : highest + 1;
    }
}
