package dev.pileus.cli.init;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.pileus.api.Certificate;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Project;
import dev.pileus.api.StorageVolume;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The desired configuration of a member: the document of `init --preseed` (contract 19.2).
///
/// @param certificates the entries to add to the trust store
/// @param clusterGroups the groups to create once the cluster is bootstrapped
/// @param cluster null for a standalone server
record Preseed(
        Map<String, String> config,
        List<NetworkSeed> networks,
        List<PoolSeed> storagePools,
        List<ProfileSeed> profiles,
        List<ProjectSeed> projects,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VolumeSeed> storageVolumes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Certificate> certificates,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<GroupSeed> clusterGroups,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ClusterSeed cluster) {
    Preseed {
        config = present(config);
        networks = present(networks);
        storagePools = present(storagePools);
        profiles = present(profiles);
        projects = present(projects);
        storageVolumes = present(storageVolumes);
        certificates = present(certificates);
        clusterGroups = present(clusterGroups);
    }

    /// Creates a preseed without volumes, certificates and groups.
    static Preseed of(
            Map<String, String> config,
            List<NetworkSeed> networks,
            List<PoolSeed> storagePools,
            List<ProfileSeed> profiles,
            List<ProjectSeed> projects,
            @Nullable ClusterSeed cluster) {
        return new Preseed(
                config,
                networks,
                storagePools,
                profiles,
                projects,
                List.of(),
                List.of(),
                List.of(),
                cluster);
    }

    /// Returns whether the preseed defines any pool, network, profile or other entity that a
    /// joining member gets from the cluster instead.
    boolean hasObjects() {
        return !(networks.isEmpty()
                && storagePools.isEmpty()
                && profiles.isEmpty()
                && projects.isEmpty()
                && storageVolumes.isEmpty()
                && certificates.isEmpty()
                && clusterGroups.isEmpty());
    }

    private static <T> List<T> present(@Nullable List<T> values) {
        return values == null ? List.of() : List.copyOf(values);
    }

    private static <V> Map<String, V> present(@Nullable Map<String, V> values) {
        return values == null ? Map.of() : Map.copyOf(values);
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }

    private static String orDefault(@Nullable String name) {
        return name == null || name.isEmpty() ? Project.DEFAULT : name;
    }

    /// A network that the preseed creates or updates.
    ///
    /// @param type empty for a bridge
    /// @param managed ignored; the preseeds that LXD 3 prints have it
    record NetworkSeed(
            String name,
            String type,
            String project,
            String description,
            Map<String, String> config,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean managed) {
        NetworkSeed(
                String name,
                String type,
                String project,
                String description,
                Map<String, String> config) {
            this(name, type, project, description, config, null);
        }

        NetworkSeed {
            name = text(name);
            type = text(type);
            project = orDefault(project);
            description = text(description);
            config = present(config);
        }
    }

    record PoolSeed(String name, String driver, String description, Map<String, String> config) {
        PoolSeed {
            name = text(name);
            driver = text(driver);
            description = text(description);
            config = present(config);
        }
    }

    /// A profile that the preseed creates or updates. `default` always exists, so its settings are
    /// merged into it.
    record ProfileSeed(
            String name,
            String project,
            String description,
            Map<String, String> config,
            Map<String, Map<String, String>> devices) {
        ProfileSeed {
            name = text(name);
            project = orDefault(project);
            description = text(description);
            config = present(config);
            devices = present(devices);
        }
    }

    record ProjectSeed(String name, String description, Map<String, String> config) {
        ProjectSeed {
            name = text(name);
            description = text(description);
            config = present(config);
        }
    }

    /// A custom volume that the preseed creates or updates.
    ///
    /// @param type empty for `custom`, the only type that can be created directly
    /// @param contentType empty for a filesystem volume
    record VolumeSeed(
            String name,
            String pool,
            String project,
            String type,
            String contentType,
            String description,
            Map<String, String> config) {
        VolumeSeed {
            name = text(name);
            pool = text(pool);
            project = orDefault(project);
            type = text(type).isEmpty() ? StorageVolume.CUSTOM : text(type);
            contentType =
                    text(contentType).isEmpty() ? StorageVolume.FILESYSTEM : text(contentType);
            description = text(description);
            config = present(config);
        }
    }

    /// A cluster group that the preseed creates or updates; `default` always exists.
    ///
    /// @param members null to leave the group's members unchanged
    record GroupSeed(
            String name,
            String description,
            Map<String, String> config,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> members) {
        GroupSeed {
            members = members == null ? null : List.copyOf(members);
            name = text(name);
            description = text(description);
            config = present(config);
        }
    }

    /// The cluster that the member bootstraps or joins.
    ///
    /// @param clusterAddress the address of an existing member; empty with a token, or to bootstrap
    /// @param clusterCertificatePath a file to read the certificate from
    /// @param serverAddress the address at which the other members will reach this one
    /// @param clusterToken never log it
    /// @param clusterPassword never log it
    record ClusterSeed(
            String serverName,
            boolean enabled,
            List<MemberConfigKey> memberConfig,
            String clusterAddress,
            String clusterCertificate,
            String clusterCertificatePath,
            String serverAddress,
            String clusterToken,
            String clusterPassword) {
        ClusterSeed {
            serverName = text(serverName);
            memberConfig = present(memberConfig);
            clusterAddress = text(clusterAddress);
            clusterCertificate = text(clusterCertificate);
            clusterCertificatePath = text(clusterCertificatePath);
            serverAddress = text(serverAddress);
            clusterToken = text(clusterToken);
            clusterPassword = text(clusterPassword);
        }

        /// Returns the seed that bootstraps a new cluster.
        static ClusterSeed first(String serverName) {
            return new ClusterSeed(serverName, true, List.of(), "", "", "", "", "", "");
        }

        ClusterSeed withMemberConfig(List<MemberConfigKey> keys) {
            return new ClusterSeed(
                    serverName,
                    enabled,
                    keys,
                    clusterAddress,
                    clusterCertificate,
                    clusterCertificatePath,
                    serverAddress,
                    clusterToken,
                    clusterPassword);
        }

        boolean joins() {
            return !clusterAddress.isEmpty() || !clusterToken.isEmpty();
        }

        @Override
        public String toString() {
            return "ClusterSeed[" + serverName + "]";
        }
    }

    /// One step of applying a preseed.
    ///
    /// @param what a description for error messages, such as `set up storage pool local`
    /// @param action performs the step; throws if the server rejects it
    record PreseedStep(String what, Runnable action) {}
}
