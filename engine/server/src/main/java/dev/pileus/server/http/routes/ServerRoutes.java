package dev.pileus.server.http.routes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pileus.api.ApiException;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.certificates.AdvertisedAddresses;
import dev.pileus.domain.config.ConfigService;
import dev.pileus.domain.resources.ResourcesService;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.StoragePoolsService;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.JsonCodec;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.ServerFacts;
import dev.pileus.server.http.TargetForwarding;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.util.RawValue;

/// `/1.0` and `/1.0/resources`: the server's environment, API extensions, configuration and host
/// resources.
public final class ServerRoutes implements Routes {
    /// The names of the API extensions as JSON. They are encoded only once, since there are
    /// hundreds and every client requests them first.
    private static final RawValue EXTENSIONS =
            new RawValue(new SerializedString(JsonCodec.text(ApiExtensions.all())));

    private final ServerFacts facts;
    private final ThisMember here;
    private final AdvertisedAddresses network;
    private final ConfigService config;
    private final Supplier<String> eventMode;
    private final ResourcesService resources;
    private final StoragePoolsService pools;
    private final TargetForwarding forwarding;
    private volatile @Nullable Rendered last;

    /// Creates the routes of `/`, `/1.0` and `/1.0/resources`.
    ///
    /// @param eventMode how events come from other members: `full-mesh`, `hub-server`, `hub-client`
    public ServerRoutes(
            ServerFacts facts,
            ThisMember here,
            AdvertisedAddresses network,
            ConfigService config,
            Supplier<String> eventMode,
            ResourcesService resources,
            StoragePoolsService pools,
            TargetForwarding forwarding) {
        this.facts = facts;
        this.here = here;
        this.network = network;
        this.config = config;
        this.eventMode = eventMode;
        this.resources = resources;
        this.pools = pools;
        this.forwarding = forwarding;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get("/", Access.PUBLIC, _ -> ApiResponse.of(List.of("/1.0")))
                .get(
                        "/1.0/resources",
                        Access.TRUSTED,
                        forwarding.byTarget(_ -> ApiResponse.of(resources.resources())))
                .get("/1.0", Access.PUBLIC, this::showOrForward)
                .put("/1.0", Access.TRUSTED, forwarding.byTarget(this::replace))
                .patch("/1.0", Access.TRUSTED, forwarding.byTarget(this::patch));
    }

    /// Returns the server document; `?target=` is ignored for untrusted clients.
    private ApiResponse showOrForward(Request request) {
        return request.caller().isTrusted()
                ? forwarding.byTarget(this::show).handle(request)
                : ApiResponse.of(document(Map.of(), null, null));
    }

    private ApiResponse show(Request request) {
        var caller = request.caller();
        var face = ProductIdentity.towards(request.header("User-Agent"));
        var shown = caller.isUnrestricted() ? config.shown() : Map.<String, String>of();
        var document = document(values(shown, face), caller, environment(face, request.project()));
        var rendered = last;
        if (rendered == null || !rendered.document().equals(document)) {
            var json = new RawValue(new SerializedString(JsonCodec.text(document)));
            rendered = new Rendered(document, ApiResponse.editable(json, shown));
            last = rendered;
        }
        return rendered.response();
    }

    /// A server document with its JSON and ETag, which are reused for as long as it stays equal.
    private record Rendered(ServerDocument document, ApiResponse response) {}

    private ApiResponse replace(Request request) {
        config.replace(request.document(Body.class).texts(), request::requireVersion);
        return ApiResponse.done();
    }

    private ApiResponse patch(Request request) {
        config.patch(request.document(Body.class).texts(), request::requireVersion);
        return ApiResponse.done();
    }

    private static Map<String, Object> values(Map<String, String> shown, ProductIdentity face) {
        var values = new TreeMap<String, Object>(shown);
        values.replaceAll((key, value) -> ConfigService.isSecret(key) ? face.secret() : value);
        return values;
    }

    private static ServerDocument document(
            Map<String, Object> config,
            @Nullable Caller caller,
            ServerDocument.@Nullable Environment environment) {
        return new ServerDocument(
                config,
                EXTENSIONS,
                "stable",
                "1.0",
                caller == null ? "untrusted" : "trusted",
                false,
                List.of("tls"),
                caller == null ? null : caller.username(),
                caller == null ? null : caller.protocol(),
                environment);
    }

    private ServerDocument.Environment environment(ProductIdentity face, String project) {
        var used = pools.usedDrivers();
        return new ServerDocument.Environment(
                network.addresses(),
                facts.architectures(),
                network.certificate(),
                network.fingerprint().hex(),
                facts.lxcVersion().isEmpty() ? "" : "lxc",
                facts.lxcVersion(),
                facts.firewall(),
                facts.kernel(),
                facts.architectures().getFirst(),
                facts.kernelVersion(),
                Map.of(),
                Map.of(),
                facts.osName(),
                facts.osVersion(),
                project,
                face.server(),
                here.isClustered(),
                eventMode.get(),
                here.isClustered() ? here.name() : facts.hostName(),
                facts.pid(),
                face.version(facts.version()),
                facts.version(),
                used.stream().map(PoolDriver::name).collect(Collectors.joining(" | ")),
                used.stream().map(PoolDriver::version).collect(Collectors.joining(" | ")),
                pools.availableDrivers().stream()
                        .map(driver ->
                                new ServerDocument.StorageDriver(
                                        driver.name(),
                                        driver.version(),
                                        driver.features().contains(PoolFeature.SHARED)))
                        .toList());
    }

    /// The request body of `PUT` and `PATCH /1.0`: the server configuration.
    record Body(@Nullable Map<String, JsonNode> config) {
        Map<String, String> texts() {
            var texts = new TreeMap<String, String>();
            if (config != null) {
                config.forEach((key, value) -> texts.put(key, text(key, value)));
            }
            return texts;
        }

        private static String text(String key, @Nullable JsonNode value) {
            if (value == null || value.isNull()) {
                return "";
            }
            if (value.isString()) {
                return value.stringValue();
            }
            if (value.isBoolean() && value.booleanValue() && ConfigService.isSecret(key)) {
                return ConfigService.SECRET;
            }
            throw new ApiException(400, "Invalid request: config." + key + " has the wrong type");
        }
    }

    /// The response of `GET /1.0` (contract 4). Untrusted clients get it without configuration and
    /// environment.
    ///
    /// @param config string values, except that a secret may be shown as boolean true
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ServerDocument(
            Map<String, Object> config,
            RawValue apiExtensions,
            String apiStatus,
            String apiVersion,
            String auth,
            @JsonProperty("public") boolean isPublic,
            List<String> authMethods,
            @Nullable String authUserName,
            @Nullable String authUserMethod,
            @Nullable Environment environment) {
        /// Describes the server and its host.
        ///
        /// @param serverVersion depends on the client; see [ProductIdentity]
        /// @param pileusVersion the version of this build, for every client
        record Environment(
                List<String> addresses,
                List<String> architectures,
                String certificate,
                String certificateFingerprint,
                String driver,
                String driverVersion,
                String firewall,
                String kernel,
                String kernelArchitecture,
                String kernelVersion,
                Map<String, String> kernelFeatures,
                Map<String, String> lxcFeatures,
                String osName,
                String osVersion,
                String project,
                String server,
                boolean serverClustered,
                String serverEventMode,
                String serverName,
                long serverPid,
                String serverVersion,
                String pileusVersion,
                String storage,
                String storageVersion,
                List<StorageDriver> storageSupportedDrivers) {}

        /// An entry of `storage_supported_drivers`. Unlike elsewhere in the API, its JSON field
        /// names begin with capitals.
        record StorageDriver(
                @JsonProperty("Name") String name,
                @JsonProperty("Version") String version,
                @JsonProperty("Remote") boolean remote) {}
    }
}
