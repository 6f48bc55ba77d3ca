package dev.pileus.cloud.ceph;

import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// The file systems and metadata servers, from `ceph fs dump`.
///
/// @param served the file systems that have an active metadata server
/// @param servers the names of all metadata servers that run
record FileSystemMap(Set<String> fileSystems, Set<String> served, Set<String> servers) {
    FileSystemMap {
        fileSystems = Set.copyOf(fileSystems);
        served = Set.copyOf(served);
        servers = Set.copyOf(servers);
    }

    static FileSystemMap read(CephCli ceph) {
        return ceph.read("fs dump", FileSystemMap::parse);
    }

    static FileSystemMap parse(JsonNode json) {
        var fileSystems = new HashSet<String>();
        var served = new HashSet<String>();
        var servers = new HashSet<String>();
        json.required("standbys").forEach(one -> servers.add(one.required("name").asString()));
        for (var fileSystem : json.required("filesystems")) {
            var map = fileSystem.required("mdsmap");
            var name = map.required("fs_name").asString();
            fileSystems.add(name);
            for (var server : map.required("info")) {
                servers.add(server.required("name").asString());
                if (server.required("state").asString().equals("up:active")) {
                    served.add(name);
                }
            }
        }
        return new FileSystemMap(fileSystems, served, servers);
    }
}
