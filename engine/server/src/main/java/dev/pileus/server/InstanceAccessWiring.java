package dev.pileus.server;

import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.TokenSecrets;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.console.ConsoleService;
import dev.pileus.domain.instances.exec.ExecService;
import dev.pileus.domain.instances.files.FilesService;
import dev.pileus.domain.instances.logs.LogsService;
import dev.pileus.domain.instances.power.HostedInstance;
import dev.pileus.runtime.files.ContainerFiles;
import dev.pileus.runtime.lxc.HostLogs;
import dev.pileus.runtime.lxc.LxcCommands;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.routes.ExecRoutes;
import dev.pileus.server.http.routes.FileRoutes;
import dev.pileus.server.http.routes.GuestForwarding;
import dev.pileus.server.http.routes.InstanceForwarding;
import dev.pileus.server.http.routes.LogRoutes;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Supplier;

/// Creates the services for exec, console, file and log access to instances.
final class InstanceAccessWiring {

    private final InstanceVolumes volumes;
    private final ExecService commands;
    private final ConsoleService consoles;
    private final FilesService files;
    private final LogsService logs;

    InstanceAccessWiring(
            BaseWiring base,
            Path stateDir,
            Containers containers,
            KeyedLocks work,
            InstanceVolumes volumes) {
        this.volumes = volumes;
        var tools = new LxcCommands(stateDir);
        var folders = new HostLogs(stateDir);
        var secrets = secrets(base.sources.random());
        commands =
                new ExecService(
                        containers,
                        tools,
                        folders,
                        base.operations,
                        base.events,
                        base.sources.ids(),
                        secrets);
        consoles = new ConsoleService(containers, tools, base.operations, base.events, secrets);
        files =
                new FilesService(
                        containers,
                        new ContainerFiles(),
                        base.global,
                        base.here,
                        work,
                        volumes,
                        base.events);
        logs = new LogsService(folders, base.events);
    }

    static Supplier<String> secrets(SecureRandom random) {
        return () -> TokenSecrets.generate(random);
    }

    List<Routes> routes(InstanceForwarding homes) {
        var guests = new GuestForwarding(homes, this::guest);
        return List.of(
                new ExecRoutes(commands, consoles, logs, guests),
                new FileRoutes(files, guests),
                new LogRoutes(logs, guests));
    }

    private HostedInstance guest(StoredInstance instance) {
        return HostedInstance.of(instance, volumes.rootfs(instance));
    }
}
