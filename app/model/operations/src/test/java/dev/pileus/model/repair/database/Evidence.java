package dev.pileus.model.repair.database;

import dev.pileus.api.Product;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.MemberShell;
import dev.pileus.model.repair.AnsweringMembers.Probes;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The parts of a diagnosis of five members: the voters m1 to m3, and the stand-bys m4 and m5.
final class Evidence {
    static final Fingerprint CERTIFICATE = new Fingerprint("a".repeat(64));
    static final Set<String> ALL = Set.of("m1", "m2", "m3", "m4", "m5");
    static final String ROLES = "voter voter voter stand-by stand-by";

    private Evidence() {}

    static Scene scene() {
        return Scene.of(Software.LXD_5_0, "m1", "m2", "m3", "m4", "m5");
    }

    static ClusterImage leaderless() {
        return scene().interrupted(new Trouble.NoLeader("no leader")).image();
    }

    /// Returns probes of all members, in which the named ones answer and the others time out.
    static Probes answering(String names) {
        return new Probes(
                ALL,
                words(names).stream().collect(Collectors.toMap(name -> name, _ -> CERTIFICATE)),
                Set.of());
    }

    /// Returns the member list for m1, m2 and so on.
    static String list(String roles) {
        var list = new StringBuilder("members:\n");
        int id = 0;
        for (var role : words(roles)) {
            list.append(
                    "- id: %1$d\n  name: m%1$d\n  address: m%1$d:8443\n  role: %2$s\n"
                            .formatted(++id, role));
        }
        return list.toString();
    }

    static Inspection inspection(String member, String newest, String roles) {
        var heading = newest.isEmpty() ? "" : "# Latest log entry: " + newest + "\n";
        return new Inspection(
                member,
                true,
                RaftMembers.parse(heading + list(roles)),
                new MemberShell("root@" + member),
                AdminCommands.usual(Product.INCUS),
                false);
    }

    static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split(" +"));
    }
}
