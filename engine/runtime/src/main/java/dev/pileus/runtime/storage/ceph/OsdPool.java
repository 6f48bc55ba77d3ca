package dev.pileus.runtime.storage.ceph;

import static dev.pileus.runtime.storage.ceph.CephClient.CEPH;
import static dev.pileus.runtime.storage.ceph.CephClient.RADOS;
import static dev.pileus.runtime.storage.ceph.CephClient.RBD;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.base.Retry;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Claims an OSD pool for a storage pool, and gives it up again. Members may do so concurrently.
///
/// The claim is a lock whose cookie is the storage pool's ID, which all members know. The empty
/// image `incus_OSDPOOL` tells Incus as well that the OSD pool is taken.
final class OsdPool {
    private static final Logger LOG = LoggerFactory.getLogger(OsdPool.class);
    private static final String CLAIM = "pileus_pool";
    private static final Duration STAGGER = Duration.ofMillis(500);

    /// Matches the RADOS objects that an OSD pool without RBD images may still hold: the lock
    /// object that names the owning storage pool, the metadata of `rbd`, and data of removed images
    /// that is still being trimmed.
    private static final Pattern BOOKKEEPING =
            Pattern.compile(
                    "\t("
                            + CLAIM
                            + "|rbd_(directory|info|trash|children|mirroring|task|trash_purge_schedule|mirror_snapshot_schedule)|rbd_data\\.\\p{XDigit}+\\.\\p{XDigit}{16})");

    private final CephKeys keys;
    private final RbdImages images;
    private final CephClient client;
    private final String name;
    private final RadosLock claim;

    /// The RADOS lock that marks the OSD pool as created for the storage pool; its cookie is that
    /// pool's ID.
    private final RadosLock created;

    OsdPool(CephKeys keys, RbdImages images) {
        this.keys = keys;
        this.images = images;
        this.client = images.client();
        this.name = images.pool();
        this.claim = new RadosLock(client, name, CLAIM, "owner");
        this.created = new RadosLock(client, name, CLAIM, "created");
    }

    /// Creates the OSD pool if it is missing, and claims it.
    ///
    /// @throws ApiException 400 if it belongs to another server or another application
    void claim() {
        if (!keys.dataPool().isEmpty() && !client.hasPool(keys.dataPool())) {
            throw new ApiException(
                    400,
                    "The OSD pool \"%s\" of ceph.osd.data_pool_name does not exist"
                            .formatted(keys.dataPool()));
        }
        if (client.createPool(name, keys.placementGroups())) {
            created.acquire(keys.id(), "created by the storage pool");
        }
        // Lists the images before checking the owner lock. Another member takes that lock before it
        // creates an image, so this order never mistakes its images for another server's.
        var present = images.names();
        if (!isOwn(claim)) {
            takeOver(present);
        }
        if (!present.contains(marker())) {
            var ended =
                    client.attempt(
                            RBD,
                            "create",
                            images.spec(marker()),
                            "--size",
                            "0",
                            "--image-feature",
                            "layering");
            if (!ended.succeeded() && !images.names().contains(marker())) {
                CephHost.output(RBD, ended);
            }
        }
    }

    private void takeOver(List<String> present) {
        present.stream()
                .filter(ImageNames::isVolume)
                .findFirst()
                .ifPresent(image -> {
                    throw new ApiException(
                            400,
                            "The OSD pool \"%s\" holds volumes of another server, such as \"%s\""
                                    .formatted(name, image));
                });
        var other = claim.holder().filter(holder -> !holder.cookie().equals(keys.id()));
        if (!keys.forcesReuse()
                && (other.isPresent()
                        || present.contains(marker())
                        || present.contains("lxd_" + name))) {
            throw taken();
        }
        var ended = client.attempt(RBD, "pool", "init", name);
        if (ended.errors().contains("different application")) {
            throw new ApiException(
                    400,
                    "The OSD pool \"%s\" belongs to another application than RBD".formatted(name));
        }
        CephHost.output(RBD, ended);
        other.ifPresent(claim::release);
        if (!claim.acquire(keys.id(), "owner of the OSD pool")) {
            throw taken();
        }
    }

    private ApiException taken() {
        return new ApiException(
                400,
                "Pool '%s' in cluster '%s' seems to be in use by another server. Use 'ceph.osd.force_reuse=true' to force"
                        .formatted(name, client.cluster()));
    }

    /// Fails with 400 unless the storage pool has claimed this OSD pool.
    void requireClaimed() {
        if (!client.hasPool(name) || !isOwn(claim)) {
            throw new ApiException(
                    400,
                    "The OSD pool \"%s\" is not the one that the other members use: check this member's source and its Ceph configuration"
                            .formatted(name));
        }
    }

    /// Gives up the claim. Deletes the OSD pool only if it was created for the storage pool and
    /// holds nothing else.
    void release() {
        try {
            if (!client.hasPool(name) || !isOwn(claim)) {
                return;
            }
            images.names().stream()
                    .filter(image -> ImageNames.isDisposable(image) || image.equals(marker()))
                    .forEach(this::removeInTurn);
            if (keys.isPristine() && isOwn(created) && isEmpty()) {
                var ended =
                        client.attempt(
                                CEPH,
                                "osd",
                                "pool",
                                "delete",
                                name,
                                name,
                                "--yes-i-really-really-mean-it");
                if (ended.succeeded()) {
                    return;
                }
                LOG.warn("The empty OSD pool {} stays: {}", name, ended.errors().strip());
            }
            claim.holder()
                    .filter(holder -> holder.cookie().equals(keys.id()))
                    .ifPresent(claim::release);
        } catch (ApiException e) {
            // Another member may have deleted the OSD pool meanwhile.
            if (e.status() == 503 || client.hasPool(name)) {
                throw e;
            }
        }
    }

    /// Members that remove an image at the same moment all have it open, so Ceph refuses them all.
    private void removeInTurn(String image) {
        Retry.immediately(Integer.MAX_VALUE)
                .within(client.host().patience())
                .run(
                        () -> {
                            Retry.pauseUpTo(STAGGER);
                            images.remove(image);
                        },
                        ApiException.class,
                        refused -> String.valueOf(refused.getMessage()).contains("has watchers"));
    }

    private boolean isEmpty() {
        return images.names().isEmpty()
                && client.runLong(RADOS, "-p", name, "ls", "--all")
                        .lines()
                        .allMatch(BOOKKEEPING.asMatchPredicate());
    }

    PoolUsage usage() {
        var figures =
                client.query(CEPH, "df")
                        .required("pools")
                        .valueStream()
                        .filter(pool ->
                                pool.required("name")
                                        .asString()
                                        .equals(keys.dataPool().isEmpty() ? name : keys.dataPool()))
                        .findFirst()
                        .orElseThrow(() ->
                                new ApiException(
                                        500,
                                        "Ceph reports no usage for the OSD pool \"%s\""
                                                .formatted(name)))
                        .required("stats");
        // Uses "stored" rather than "bytes_used", which counts every replica, unlike "max_avail".
        var used = figures.required("stored").asLong();
        return new PoolUsage(
                new Usage(used, used + figures.required("max_avail").asLong()), new Usage(0, 0));
    }

    private boolean isOwn(RadosLock lock) {
        return lock.isHeldBy(keys.id());
    }

    private String marker() {
        return "incus_" + name;
    }
}
