package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CephSetup.CephAccess;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.cloud.os.Programs;
import dev.pileus.cloud.os.ServiceIdentity;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ceph's files and daemons on this computer. Runs one call at a time. Thread-safe.
public final class HostCeph implements CephSetup {
    private static final Logger LOG = LoggerFactory.getLogger(HostCeph.class);

    private final ReentrantLock lock = new ReentrantLock();
    private final CephCli ceph;
    private final CephCli prompt;
    private final CephFiles files;
    private final ClientConfiguration client;
    private final DaemonUnits units;
    private final ControlDaemons control;
    private final LocalOsds osds;
    private final ServiceUnit service;

    /// Creates the Ceph set-up for this computer, without changing anything on it.
    ///
    /// @param serveCommand the command line that starts `cloud serve`, beginning with an absolute
    ///   path
    public HostCeph(Programs programs, List<String> serveCommand) {
        this(programs, serveCommand, new CephFiles(Path.of("/")), UUID::randomUUID);
    }

    HostCeph(Programs programs, List<String> serveCommand, CephFiles files, Supplier<UUID> uuids) {
        this.ceph = new CephCli(programs, CephCli.PATIENT);
        this.prompt = new CephCli(programs, CephCli.PROMPT);
        this.files = files;
        this.client = new ClientConfiguration(files);
        this.units = new DaemonUnits(programs, files);
        this.control = new ControlDaemons(programs, ceph, files);
        this.osds = new LocalOsds(programs, ceph, files, uuids);
        this.service = new ServiceUnit(programs, files, serveCommand);
    }

    @Override
    public CephAccess bootstrap(
            String fsid, String member, String address, CloudSpec.Ceph settings) {
        if (!fsid.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")) {
            throw CloudException.of("ceph.value.invalid", fsid);
        }
        exclusively(() ->
                control.bootstrap(
                        fsid, CephNames.member(member), CephNames.host(address), settings));
        return client.access(ceph);
    }

    @Override
    public void configure(CephAccess access) {
        exclusively(() -> client.write(access));
    }

    @Override
    public void addControlDaemons(String member, String address) {
        exclusively(() -> control.add(CephNames.member(member), CephNames.host(address)));
    }

    @Override
    public void addOsd(String member, DiskChoice disk, String device) {
        var location = "root=" + CephNames.ROOT + " host=" + CephNames.member(member);
        exclusively(() -> {
            client.set("osd", "crush_location", location);
            // With this option, Ceph 19.2.0 to 19.2.3 format OSDs that can crash for good
            // (https://tracker.ceph.com/issues/70390). Older versions ignore the line.
            client.set("osd", "bluestore_elastic_shared_blobs", "false");
            osds.add(member, disk, device);
        });
    }

    @Override
    public ServiceAddress startService(String address) {
        var socket = CephNames.socket(CephNames.host(address) + ":" + Ports.SERVICE);
        var fingerprint = ServiceIdentity.loadOrCreate(files.state()).fingerprint().hex();
        exclusively(() -> {
            client.refreshMonitors(ceph);
            service.start(socket);
        });
        return new ServiceAddress(address, Ports.SERVICE, fingerprint);
    }

    @Override
    public void remove(String member) {
        CephNames.member(member);
        exclusively(() -> {
            if (client.find().filter(CephConf::isOurs).isPresent()) {
                removeCeph(member);
            }
            service.remove();
        });
    }

    /// Rewrites `mon_host` if the monitors have changed, so that this computer still finds Ceph
    /// after all of its first monitors were replaced. Does nothing during another call or without
    /// Ceph, and logs a failure instead of throwing it.
    public void refreshMonitors() {
        if (!lock.tryLock()) {
            return;
        }
        try {
            if (client.find().filter(CephConf::isOurs).isPresent()) {
                client.refreshMonitors(prompt);
            }
        } catch (CloudException e) {
            LOG.warn("Cannot refresh the list of Ceph's monitors: {}", e.getMessage());
        } finally {
            lock.unlock();
        }
    }

    private void removeCeph(String member) {
        if (DaemonUnits.KINDS.stream().anyMatch(kind -> !files.daemonIds(kind).isEmpty())) {
            refuseWhileNeeded(member);
        }
        for (var kind : DaemonUnits.KINDS) {
            files.daemonIds(kind).forEach(id -> units.delete(kind, id));
        }
        osds.forget();
        client.delete();
    }

    /// Fails if Ceph's maps still list an OSD of the member, or a monitor or OSD of this computer.
    /// Checks the local daemon directories too, so that a wrong member name deletes nothing.
    private void refuseWhileNeeded(String member) {
        var monitors = MonitorMap.read(prompt);
        var map = OsdMap.read(prompt);
        boolean hasOsd =
                files.daemonIds(DaemonUnits.OSD).stream()
                        .map(id ->
                                CephFiles.read(files.daemon(DaemonUnits.OSD, id).resolve("fsid")))
                        .anyMatch(uuid -> map.find(uuid.orElse("").strip()).isPresent());
        if (hasOsd
                || !map.on(List.of(member)).isEmpty()
                || files.daemonIds(DaemonUnits.MON).stream().anyMatch(monitors::has)) {
            throw CloudException.of("ceph.remove.needed", member);
        }
    }

    private void exclusively(Runnable work) {
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CloudException(Notice.error("os.interrupted"), e);
        }
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }
}
