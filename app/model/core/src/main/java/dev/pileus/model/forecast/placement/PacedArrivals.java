package dev.pileus.model.forecast.placement;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The members to which a server may send instances that it moves one by one, each to the member
/// with the fewest. It counts a just migrated instance twice until the create operation expires, so
/// its choice depends on the pace, and each later choice on that one. Not thread-safe.
final class PacedArrivals {
    /// The most instances that count twice. An operation lingers for five seconds (seen on Incus
    /// 6.0.4), and no more than this many small instances arrive in that time.
    public static final int LINGERING = 5;

    /// From this many courses on, any of the lightest members is taken to be possible.
    private static final int MOST_COURSES = 128;

    /// How many of the lightest members are looked at; more than the pace can pass over.
    private static final int CONTENDERS = 4 * LINGERING;

    private final ToIntFunction<String> initial;
    private final Map<String, Integer> expected = new HashMap<>();
    private Set<Course> courses = Set.of(new Course(Map.of(), List.of()));

    /// One way in which the moves so far may have gone.
    ///
    /// @param received how many instances each member has received
    /// @param lingering the targets that may still count twice, newest first
    private record Course(Map<String, Integer> received, List<String> lingering) {
        Course then(String target, int pace) {
            var now = new HashMap<>(received);
            now.merge(target, 1, Integer::sum);
            return new Course(
                    now,
                    Stream.concat(Stream.of(target), lingering.stream().limit(pace))
                            .limit(LINGERING)
                            .toList());
        }

        int added(String member, int pace) {
            return received.getOrDefault(member, 0)
                    + Collections.frequency(lingering.subList(0, pace), member);
        }
    }

    /// Starts from the number of instances that each member has before the first move.
    PacedArrivals(ToIntFunction<String> initial) {
        this.initial = initial;
    }

    /// Returns the possible targets of the next instance, the likeliest first, and counts it.
    ///
    /// @param fitting the eligible members, in the order in which the server breaks ties
    List<String> next(List<String> fitting, String likeliest) {
        var contenders = contenders(fitting);
        var possible = new LinkedHashSet<>(List.of(likeliest));
        if (courses.size() >= MOST_COURSES) {
            int limit = load(likeliest) + 2 * LINGERING;
            contenders.stream().filter(one -> load(one) <= limit).forEach(possible::add);
        } else {
            var following = new LinkedHashSet<Course>();
            for (var course : courses) {
                targets(course, contenders)
                        .forEach((target, pace) -> {
                            possible.add(target);
                            following.add(course.then(target, pace));
                        });
            }
            courses = following;
        }
        expected.merge(likeliest, 1, Integer::sum);
        return List.copyOf(possible);
    }

    private List<String> contenders(List<String> fitting) {
        var lightest =
                fitting.stream()
                        .sorted(Comparator.comparingInt(this::load))
                        .limit(CONTENDERS)
                        .collect(Collectors.toSet());
        return fitting.stream().filter(lightest::contains).toList();
    }

    /// Returns each target with the most lingering operations that lead to it.
    private Map<String, Integer> targets(Course course, List<String> members) {
        var targets = new LinkedHashMap<String, Integer>();
        for (int pace = 0; pace <= course.lingering().size(); pace++) {
            int twice = pace;
            Comparator<String> byWeight =
                    Comparator.comparingInt(
                            one -> initial.applyAsInt(one) + course.added(one, twice));
            targets.put(Collections.min(members, byWeight), pace);
        }
        return targets;
    }

    private int load(String member) {
        return initial.applyAsInt(member) + expected.getOrDefault(member, 0);
    }
}
