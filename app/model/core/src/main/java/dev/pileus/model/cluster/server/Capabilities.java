package dev.pileus.model.cluster.server;

import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.client.images.CatalogEntry;
import java.util.Map;

/// Answers what a server can do, from its API extensions, its storage drivers and its product. The
/// product decides only where no extension does. Questions about one subject are in a part, such as
/// [#storage]. Cheap to create.
public final class Capabilities {
    /// The API extension that introduced a group of server keys, by key prefix.
    private static final Map<String, String> SETTING_EXTENSIONS =
            Map.of(
                    "cluster.rebalance.", "cluster_rebalance",
                    "cluster.healing_threshold", "cluster_healing",
                    "instances.placement.scriptlet", "instances_placement_scriptlet",
                    "candid.", "candid_config",
                    "rbac.", "rbac",
                    "maas.", "maas_network",
                    "network.ovn.", "network_type_ovn");

    private final Server server;

    private Capabilities(Server server) {
        this.server = server;
    }

    public static Capabilities of(Server server) {
        return new Capabilities(server);
    }

    public StorageCapabilities storage() {
        return new StorageCapabilities(server);
    }

    public NetworkCapabilities networks() {
        return new NetworkCapabilities(server);
    }

    public InstanceCapabilities instances() {
        return new InstanceCapabilities(server);
    }

    public ArchiveCapabilities archives() {
        return new ArchiveCapabilities(server);
    }

    public ClusterCapabilities cluster() {
        return new ClusterCapabilities(server);
    }

    public PlacementCapabilities placement() {
        return new PlacementCapabilities(server);
    }

    public AccessCapabilities access() {
        return new AccessCapabilities(server);
    }

    /// Returns whether the server records warnings about clock skew and failed automatic starts.
    public boolean warnsOfSkewAndAutostart() {
        return !isOurEngine();
    }

    /// Returns the URL of the stock client's `images:` remote.
    public String publicImageServer() {
        return server.product() == Product.LXD
                ? "https://images.lxd.canonical.com"
                : "https://images.linuxcontainers.org";
    }

    /// Returns whether the server finds an entry in a simplestreams catalog.
    public boolean readsCatalogFormat(CatalogEntry.Format format) {
        return switch (format) {
            case INCUS -> server.product() != Product.LXD;
            case LXD -> server.product() != Product.INCUS;
            case ANY -> true;
        };
    }

    /// Returns whether one request lists a collection of all projects, which LXD 5.0 cannot.
    public boolean listsAllProjects(Listing listing) {
        return server.has(listing.extension);
    }

    /// The collections that not every server lists across projects.
    public enum Listing {
        IMAGES("images_all_projects"),
        NETWORKS("networks_all_projects"),
        PROFILES("profiles_all_projects"),
        VOLUMES("storage_volumes_all_projects");

        private final String extension;

        Listing(String extension) {
            this.extension = extension;
        }
    }

    /// Returns whether the server has the collection that an API extension introduced.
    public boolean hasCollection(String extension) {
        return server.has(extension);
    }

    public boolean describesKeys() {
        return server.has("metadata_configuration");
    }

    public boolean tellsProjectUsage() {
        return server.has("project_usage");
    }

    /// Returns whether images name the members that store them.
    public boolean tellsImageLocations() {
        return server.has("image_locations");
    }

    /// Returns whether members report their load and the usage of pools, which LXD 5.0 does not.
    /// True while the API extensions are unknown.
    public boolean tellsLoad() {
        return server.apiExtensions().isEmpty() || server.has("cluster_member_state");
    }

    /// Returns whether the server supports a config key that came with an API extension; true for
    /// any other key.
    public boolean hasSetting(String key) {
        return SETTING_EXTENSIONS.entrySet().stream()
                .filter(needed -> key.startsWith(needed.getKey()))
                .allMatch(needed -> server.has(needed.getValue()));
    }

    /// Returns whether the server is Incus rather than LXD, judged by what an untrusted client
    /// sees: no product, and from Incus 7 no extensions either.
    public boolean appearsToBeIncus() {
        return server.has("auth_tls_jwt") || server.apiExtensions().isEmpty();
    }

    /// Returns the number of API extensions, which must be equal on all members.
    public int extensionCount() {
        return server.apiExtensions().size();
    }

    /// Returns whether the server runs on IncusOS, which has no shell and no pools in loop files.
    public boolean runsOnIncusOs() {
        return server.environment().osName().replace(" ", "").equalsIgnoreCase("IncusOS");
    }

    /// Returns whether MicroCloud can manage servers of a product.
    public static boolean runsUnderMicroCloud(Product product) {
        return product == Product.LXD;
    }

    /// Returns whether an outdated daemon of a product may write its version back to the database
    /// and wait, instead of exiting, as LXD does from 5.21.4 and 6.4 on.
    public static boolean waitsWhenOutdated(Product product) {
        return product == Product.LXD;
    }

    /// Returns whether the resources count shared memory as used, as those of Incus 7.0.2 do. No
    /// extension announces that; this one is the newest of that release.
    public boolean countsSharedMemory() {
        return isOurEngine()
                || (server.product() == Product.INCUS && server.has("network_allocations_project"));
    }

    /// Returns whether the release may repeat an old answer about its resources until it restarts.
    /// A single answer does not show its age, so only the version can tell.
    public boolean mayRepeatResources() {
        return server.product() == Product.INCUS
                && server.environment().serverVersion().matches("6\\.(0\\.[45]|1[0-7])(\\D.*)?");
    }

    private boolean isOurEngine() {
        return server.product() == Product.PILEUS;
    }

    /// Compares the servers, since needs and plans that hold capabilities are values.
    @Override
    public boolean equals(Object other) {
        return other instanceof Capabilities those && server.equals(those.server);
    }

    @Override
    public int hashCode() {
        return server.hashCode();
    }
}
