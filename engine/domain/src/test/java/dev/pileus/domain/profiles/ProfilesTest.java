package dev.pileus.domain.profiles;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.pileus.api.Profile;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.SlowReadsDatabase;
import dev.pileus.domain.TestDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProfilesTest {
    private static final Map<String, Map<String, String>> ROOT =
            Map.of("root", Map.of("type", "disk", "path", "/", "pool", "local"));

    @TempDir Path folder;
    private final List<String> users = new ArrayList<>();
    private LocalDatabase database;
    private ProfilesService profiles;

    @BeforeEach
    void open() {
        database = TestDatabase.standalone(folder);
        database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO storage_pools (id, name, driver, state) VALUES (1, 'local', 'dir', 1)")
                        .build());
        profiles = service(database);
    }

    private ProfilesService service(Database chosen) {
        return new ProfilesService(
                chosen,
                (reader, profile) -> users,
                new Devices(
                        (reader, project, network) -> network.equals("br0"),
                        config -> Optional.empty()),
                TestDatabase.silence());
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void keepsConfigAndDevices() {
        create("p", Map.of("user.a", "b", "user.c", ""), ROOT);
        var profile = profiles.get("default", "p");
        assertThat(profile.config()).containsExactly(entry("user.a", "b"));
        assertThat(profile.devices()).isEqualTo(ROOT);
        assertThat(profile.project()).isEqualTo("default");
        profiles.update(
                "default",
                "p",
                present -> new ProfileUpdate("x", Map.of(), Map.of("n", Map.of("type", "none"))));
        assertThat(profiles.get("default", "p").writable())
                .isEqualTo(new ProfileUpdate("x", Map.of(), Map.of("n", Map.of("type", "none"))));
        assertThat(profiles.list("default"))
                .extracting(Profile::name)
                .containsExactly("default", "p");
    }

    @Test
    void isWhatPoolsAreUsedBy() {
        create("p", Map.of(), ROOT);
        assertThat(usersOf("local")).containsExactly("/1.0/profiles/p");
        assertThat(usersOf("other")).isEmpty();
    }

    @Test
    void keepsTheDefaultProfile() {
        assertRefused(
                403,
                "The \"default\" profile cannot be deleted",
                () -> profiles.delete("default", "default"));
        assertRefused(
                403,
                "The \"default\" profile cannot be renamed",
                () -> profiles.rename("default", "default", "x"));
    }

    @Test
    void renamesAndDeletes() {
        create("a b", Map.of(), Map.of());
        assertRefused(
                409,
                "Profile \"default\" already exists",
                () -> profiles.rename("default", "a b", "default"));
        profiles.rename("default", "a b", "c");
        users.add("/1.0/instances/i1");
        assertRefused(400, "Profile is currently in use", () -> profiles.delete("default", "c"));
        users.clear();
        profiles.delete("default", "c");
        assertRefused(404, "Profile not found", () -> profiles.get("default", "c"));
        assertRefused(404, "Project not found", () -> profiles.list("nope"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "foo|bar|Unknown configuration key: foo",
                "limits.cpu|x|Invalid CPU limit syntax",
                "limits.cpu|0|Invalid CPU limit syntax",
                "security.idmap.base|5|The first id must be 65536 or more: 5",
                "limits.memory|x|Invalid value: x",
                "boot.autostart|x|Invalid value for a boolean \"x\"",
                "boot.host_shutdown_timeout|x|Invalid value for an integer \"x\"",
                "snapshots.expiry|bogus|Invalid expiry expression \"bogus\": use whole numbers with the units S (seconds), M (minutes), H (hours), d (days), w (weeks), m (months) or y (years), such as \"1d 12H\"",
                "cluster.evacuate|x|Invalid value \"x\" (not one of [auto migrate live-migrate refresh-migrate stop stateful-stop force-stop])",
                "volatile.foo|x|Volatile keys can only be set on instances",
                "snapshots.schedule|daily|Invalid schedule \"daily\": use an alias such as @daily, or <minute> <hour> <day-of-month> <month> <day-of-week>",
                "snapshots.schedule|0 0 31 2 *|Invalid schedule \"0 0 31 2 *\": it names a day that its month never has; to take no snapshots, use @never",
                "limits.memory.enforce|soft|Configuration key \"limits.memory.enforce\" is not supported by this server",
                "limits.memory.swap|50%|limits.memory.swap must be true, false or a size: 50%",
                "security.syscalls.deny|mount|Configuration key \"security.syscalls.deny\" is not supported by this server",
                "linux.sysctl.kernel.hostname|x|Configuration key \"linux.sysctl.kernel.hostname\" is not supported by this server",
                "limits.kernel.zap|1|Configuration key \"limits.kernel.zap\" is not supported by this server",
                "limits.kernel.nofile|many|Invalid value: many",
                "linux.sysctl.kernel.core_pattern|x|Configuration key \"linux.sysctl.kernel.core_pattern\" is not supported by this server",
                "limits.processes|99999999999|\"99999999999\" is not supported by this server: use a number from 8 to 2147483647",
                "limits.processes|4294967295|\"4294967295\" is not supported by this server: use a number from 8 to 2147483647",
                "limits.processes|1|\"1\" is not supported by this server: use a number from 8 to 2147483647",
                "limits.kernel.stack|0|No instance starts with less than 1048576: 0",
                "limits.kernel.nofile|unlimited|The most is 1048576: unlimited",
                "environment.A=B|x|Unknown configuration key: environment.A=B",
                "limits.cpu.allowance|0%|\"0%\" is not supported by this server: use 1% or more, or a time such as 25ms/100ms with a period up to 1000ms",
                "limits.cpu.allowance|1ms/5000ms|\"1ms/5000ms\" is not supported by this server: use 1% or more, or a time such as 25ms/100ms with a period up to 1000ms",
                "limits.memory|1kB|No instance starts with so little memory: 1kB",
                "limits.kernel.nofile|100:10|The soft limit is above the hard one: 100:10",
                "raw.lxc|zap|Invalid raw.lxc, not a setting that can be made: zap",
                "raw.lxc|lxc.log.file = /etc/x|This setting of raw.lxc is not supported by this server: lxc.log.file = /etc/x",
                "raw.lxc|lxc.ephemeral=1|This setting of raw.lxc is not supported by this server: lxc.ephemeral=1",
                "raw.lxc|lxc.net.0.type=phys|This setting of raw.lxc is not supported by this server: lxc.net.0.type=phys"
            })
    void refusesKeysAndValues(String key, String value, String text) {
        assertRefused(400, text, () -> create("p", Map.of(key, value), Map.of()));
    }

    @Test
    void checksALongListOfProcessors() {
        var list = "1,".repeat(20_000) + "x";

        assertRefused(
                400,
                "Invalid CPU limit syntax",
                () -> create("p", Map.of("limits.cpu", list), Map.of()));
    }

    /// In URLs there is no room for them, so they could never be deleted.
    @Test
    void refusesLongNames() {
        var name = "n".repeat(201);
        assertRefused(
                400, "Names have at most 200 characters", () -> create(name, Map.of(), Map.of()));
        var nic = Map.of("type", "nic", "nictype", "p2p", "name", "eth0");
        assertRefused(
                400,
                "Device validation failed for \"%s\": Names have at most 200 characters"
                        .formatted(name),
                () -> create("p", Map.of(), Map.of(name, nic)));
    }

    @Test
    void refusesWhatIsOnlyTooMuchTogether() {
        var nic = Map.of("type", "nic", "nictype", "p2p", "name", "eth0");
        assertRefused(
                400,
                "Device validation failed for \"b\": More than one interface is called eth0",
                () -> create("p", Map.of(), Map.of("a", nic, "b", nic)));
        var config = new HashMap<String, String>();
        for (var number = 0; number < 11; number++) {
            config.put("environment.V" + number, "x".repeat(99_000));
        }
        assertRefused(
                400,
                "The environment variables are too long together",
                () -> InstanceOptions.checkInstance(config));
        var kernel = new HashMap<String, String>();
        for (var number = 0; number < 51; number++) {
            kernel.put("linux.sysctl.net.ipv4.conf.eth" + number + ".rp_filter", "1");
        }
        assertRefused(
                400, "Too many keys of linux.sysctl", () -> InstanceOptions.checkInstance(kernel));
        assertRefused(
                400,
                "No interface can have the name in \"volatile.eth0.name\"",
                () -> InstanceOptions.checkInstance(Map.of("volatile.eth0.name", "lo")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a=b|Failed loading device \"d\": Missing device type in config",
                "type=zap|Failed loading device \"d\": Unsupported device type",
                "type=disk|Disk entry is missing the required \"source\" or \"path\" property",
                "type=disk,path=/|Root disk entry must have a \"pool\" property set",
                "type=disk,path=/a,pool=local,source=/b|Storage volumes cannot be specified as absolute paths",
                "type=disk,path=/a/../b,source=/b|The path must not contain \"..\"",
                "type=disk,path=/a,pool=local|Disk entry is missing the required \"source\" or \"path\" property",
                "type=disk,source=/etc|Disk entry is missing the required \"source\" or \"path\" property",
                "type=nic,nictype=p2p,hwaddr=00:00:00:00:00:00|Invalid value for device option \"hwaddr\": Invalid MAC address, must be 6 bytes of hex separated by colons",
                "type=disk,path=/,pool=local,zip=1|Invalid device option \"zip\"",
                "type=nic,network=nope|Failed loading device \"d\": Failed to load network \"nope\" for project \"default\": Network not found",
                "type=disk,path=/a,source=/b,readonly=maybe|Invalid value for device option \"readonly\": Invalid value for a boolean \"maybe\"",
                "type=nic,nictype=p2p,host_name=waytoolonginterface|Invalid value for device option \"host_name\": Network interface is too long (maximum 15 characters)",
                "type=nic,nictype=macvlan|Invalid value for device option \"parent\": Required value",
                "type=nic,nictype=zap|Failed loading device \"d\": Unsupported device type",
                "type=nic,nictype=sriov,parent=eth0|Interfaces of type \"sriov\" are not supported by this server",
                "type=nic,network=br0,ipv4.routes=10.0.0.2/32|Device option \"ipv4.routes\" is not supported by this server",
                "type=nic,nictype=p2p,ipv4.address=10.0.0.2|Device option \"ipv4.address\" needs a managed network",
                "type=nic,network=br0,mtu=big|Invalid value for device option \"mtu\": \"big\"",
                "type=disk,path=a,source=/b|The path must be absolute: a relative one is not supported by this server",
                "type=disk,path=/,pool=local,size=big|Invalid size \"big\"",
                "type=disk,path=/a,pool=nope,source=v|Failed to get storage pool \"nope\": Storage pool not found",
                "type=disk,path=/proc/x,source=/b|The kernel has its own files there: paths in /proc and /sys are not supported by this server",
                "type=nic,network=br0,hwaddr=01:00:5e:00:00:01|Hardware addresses of groups are not for an interface",
                "type=nic,network=br0,name=lo|Invalid value for device option \"name\": no such name can be",
                "type=nic,network=br0,mtu=99999|Invalid value for device option \"mtu\": \"99999\"",
                "type=disk,path=/a,source=tmpfs:|Disk source \"tmpfs:\" is not supported by this server: use an absolute path, or a volume with its \"pool\"",
                "type=disk,source=cloud-init:config|Disk source \"cloud-init:config\" is not supported by this server: use an absolute path, or a volume with its \"pool\"",
                "type=usb|Devices of type \"usb\" are not supported by this server"
            })
    void refusesDevices(String keys, String text) {
        var device = new HashMap<String, String>();
        for (var key : keys.split(",", -1)) {
            var parts = key.split("=", 2);
            device.put(parts[0], parts[1]);
        }
        assertRefused(
                400,
                "Device validation failed for \"d\": " + text,
                () -> create("p", Map.of(), Map.of("d", device)));
    }

    /// A member without a copy of the database asks others, and each question sees a moment of its
    /// own.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void noticesWhatChangesBetweenTwoQuestions(int moment) {
        create("p", Map.of("user.a", "1"), Map.of());
        var slow = new SlowReadsDatabase(database, moment, () -> set(profiles, "user.b"));
        set(service(slow), "user.c");
        slow.change();
        assertThat(profiles.get("default", "p").config())
                .containsOnlyKeys("user.a", "user.b", "user.c");
    }

    private static void set(ProfilesService service, String key) {
        service.update(
                "default",
                "p",
                now -> {
                    var config = new TreeMap<>(now.config());
                    config.put(key, "1");
                    return new ProfileUpdate(now.description(), config, now.devices());
                });
    }

    @Test
    void acceptsWhatInstancesNeed() {
        create(
                "p",
                Map.of(
                        "limits.cpu", "0-1,3",
                        "limits.memory", "50%",
                        "environment.HOME", "/root",
                        "cloud-init.vendor-data", "#cloud-config\npackages: [curl]",
                        "limits.kernel.nofile", "1024:4096",
                        "linux.sysctl.net.ipv4.ip_forward", "1",
                        "security.nesting", "true"),
                Map.of("eth0", Map.of("type", "nic", "network", "br0", "name", "eth0")));
        assertThat(profiles.get("default", "p").devices()).containsOnlyKeys("eth0");
    }

    @Test
    void countsAnUpdatedProfileOnce() {
        var large = Map.of("user.a", "x".repeat(200_000));
        create("full", Map.of("user.a", "x"), Map.of());
        create("p", large, Map.of());
        database.write(
                Batch.builder()
                        .run(
                                "UPDATE profiles_config SET value = hex(zeroblob(?)) WHERE value = 'x'",
                                ((16 << 20) - 250_000) / 2)
                        .build());
        var smaller = Map.of("user.a", "x".repeat(100_000));

        profiles.update("default", "p", _ -> new ProfileUpdate("", smaller, Map.of()));

        assertRefused(
                400,
                "The profiles of project \"default\" would hold more than 16 MiB",
                () -> create("q", large, Map.of()));
    }

    @Test
    void refusesARootSizeWithoutAUnit() {
        var tiny =
                Map.of("root", Map.of("type", "disk", "path", "/", "pool", "local", "size", "64"));
        var refusal =
                "Size \"64\" is less than 1MiB: a plain number means bytes, so give a unit, as in 64MiB or 10GiB";

        assertRefused(400, refusal, () -> create("p", Map.of(), tiny));
        assertRefused(
                400,
                refusal,
                () ->
                        profiles.update(
                                "default", "default", _ -> new ProfileUpdate("", Map.of(), tiny)));
    }

    private List<String> usersOf(String pool) {
        return database.read(reader -> new ProfileReferences().urls(reader, pool));
    }

    private void create(
            String name, Map<String, String> config, Map<String, Map<String, String>> devices) {
        profiles.create("default", new NewProfile(name, "", config, devices));
    }
}
