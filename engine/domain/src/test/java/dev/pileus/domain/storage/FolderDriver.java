package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Only notes which pools a host would have, and refuses sources that begin with `/nonexist`.
public final class FolderDriver implements PoolDriver {
    final Set<String> pools = new HashSet<>();
    Map<String, String> lastConfig = Map.of();
    boolean busy;
    private final String folder;

    public FolderDriver(String folder) {
        this.folder = folder;
    }

    @Override
    public String name() {
        return "dir";
    }

    @Override
    public Map<String, String> create(String pool, Map<String, String> config) {
        var source = config.getOrDefault("source", folder + "/" + pool);
        if (source.startsWith("/nonexist")) {
            throw new ApiException(400, "Source path '" + source + "' doesn't exist");
        }
        pools.add(pool);
        lastConfig = config;
        return new TreeMap<>(Map.of("source", source));
    }

    @Override
    public void activate(String pool, Map<String, String> config) {
        pools.add(pool);
    }

    @Override
    public void delete(String pool, Map<String, String> config) {
        if (busy) {
            throw new ApiException(409, "Still mounted");
        }
        pools.remove(pool);
    }

    @Override
    public PoolUsage usage(String pool, Map<String, String> config) {
        return new PoolUsage(new Usage(1, 2), new Usage(3, 4));
    }

    @Override
    public Set<PoolFeature> features() {
        return Set.of(PoolFeature.INSTANCES);
    }

    @Override
    public Options keys() {
        return Options.builder()
                .keys(ValueRule.anything(), "source", "volatile.initial_source")
                .userKeys()
                .build();
    }

    @Override
    public VolumeDriver volumes(String pool, Map<String, String> config) {
        return PlainVolumes.in(Path.of(folder)).volumes(pool);
    }
}
