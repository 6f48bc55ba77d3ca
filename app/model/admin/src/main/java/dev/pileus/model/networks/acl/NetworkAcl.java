package dev.pileus.model.networks.acl;

import static java.util.Objects.requireNonNullElse;

import dev.pileus.base.CommaList;
import dev.pileus.model.change.GrantableSubject;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// A network ACL, as `GET /1.0/network-acls/NAME` reports it.
public record NetworkAcl(
        String name,
        String project,
        String description,
        List<AclRule> ingress,
        List<AclRule> egress,
        Map<String, String> config,
        List<String> usedBy) {
    /// The key of a network or NIC that lists its ACLs.
    public static final String KEY = "security.acls";

    /// The key that gives a project its own networks and ACLs.
    public static final String FEATURE = "features.networks";

    public NetworkAcl {
        project = requireNonNullElse(project, "");
        description = requireNonNullElse(description, "");
        ingress = List.copyOf(requireNonNullElse(ingress, List.of()));
        egress = List.copyOf(requireNonNullElse(egress, List.of()));
        config = Map.copyOf(requireNonNullElse(config, Map.of()));
        usedBy = List.copyOf(requireNonNullElse(usedBy, List.of()));
    }

    /// Identifies an ACL.
    public record Id(String project, String name) implements GrantableSubject {
        @Override
        public String entityType() {
            return "network_acl";
        }
    }

    /// The direction in which a connection is opened, seen from the instance.
    public enum Direction {
        INGRESS,
        EGRESS;

        /// Returns the name in the API and in message keys.
        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// The writable part of an ACL.
    public record Update(
            String description,
            List<AclRule> ingress,
            List<AclRule> egress,
            Map<String, String> config) {
        public static final Update EMPTY = new Update("", List.of(), List.of(), Map.of());

        public Update {
            description = requireNonNullElse(description, "");
            ingress = List.copyOf(requireNonNullElse(ingress, List.of()));
            egress = List.copyOf(requireNonNullElse(egress, List.of()));
            config = Map.copyOf(requireNonNullElse(config, Map.of()));
        }

        public NetworkAcl named(Id id) {
            return new NetworkAcl(
                    id.name(), id.project(), description, ingress, egress, config, List.of());
        }

        public List<AclRule> rules(Direction direction) {
            return direction == Direction.INGRESS ? ingress : egress;
        }
    }

    /// Returns whether servers accept a name.
    public static boolean isName(String name) {
        return name.matches("[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?");
    }

    public Id id() {
        return new Id(project, name);
    }

    public Update writable() {
        return new Update(description, ingress, egress, config);
    }

    /// Returns the names of the ACLs in the keys of a network or NIC.
    public static List<String> attached(Map<String, String> keys) {
        return CommaList.items(keys.getOrDefault(KEY, ""));
    }
}
