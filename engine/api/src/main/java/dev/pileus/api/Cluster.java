package dev.pileus.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /1.0/cluster`: whether the server is clustered, its member name, and the member-specific
/// keys that a joining server has to supply (contract 8.1).
public record Cluster(String serverName, boolean enabled, List<MemberConfigKey> memberConfig) {
    public Cluster {
        serverName = Absent.text(serverName);
        memberConfig = Absent.list(memberConfig);
    }

    /// Body of `PUT /1.0/cluster/certificate`: the new certificate of all members (contract 8.7).
    ///
    /// @param clusterCertificate PEM
    /// @param clusterCertificateKey PEM; never log it
    public record ClusterCertificateUpdate(
            String clusterCertificate, String clusterCertificateKey) {
        public ClusterCertificateUpdate {
            clusterCertificate = Absent.text(clusterCertificate);
            clusterCertificateKey = Absent.text(clusterCertificateKey);
        }

        @Override
        public String toString() {
            return "ClusterCertificate[]";
        }
    }

    /// Body of `PUT /1.0/cluster`: bootstraps, joins or leaves (contract 8.2).
    ///
    /// @param enabled false to leave the cluster; null if omitted, which must not count as leaving
    /// @param clusterAddress address of a member of the cluster to join; empty to bootstrap
    /// @param clusterCertificate PEM certificate that this member presents
    /// @param serverAddress address at which the other members will reach this server
    /// @param clusterToken the join token; never log it
    /// @param clusterPassword sent by LXD up to 5.0 instead of the token field; never log it
    public record ClusterPut(
            String serverName,
            @Nullable Boolean enabled,
            List<MemberConfigKey> memberConfig,
            String clusterAddress,
            String clusterCertificate,
            String serverAddress,
            String clusterToken,
            String clusterPassword) {
        public ClusterPut {
            serverName = Absent.text(serverName);
            memberConfig = Absent.list(memberConfig);
            clusterAddress = Absent.text(clusterAddress);
            clusterCertificate = Absent.text(clusterCertificate);
            serverAddress = Absent.text(serverAddress);
            clusterToken = Absent.text(clusterToken);
            clusterPassword = Absent.text(clusterPassword);
        }

        @Override
        public String toString() {
            return "ClusterPut[" + serverName + ", enabled=" + enabled + "]";
        }
    }
}
