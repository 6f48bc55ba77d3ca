package dev.pileus.cloud.host;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.host.DiskContent.Signature;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The state that a server stores about the last cluster set-up that it took part in.
///
/// @param ownsCeph whether the server had no Ceph when this set-up chose it, so that all of Ceph's
///   files are the set-up's
record SetupRecord(CloudSpec spec, List<Claim> claims, boolean ownsCeph, boolean finished) {
    SetupRecord {
        Objects.requireNonNull(spec);
        claims = List.copyOf(claims);
    }

    /// Returns a copy of the record with the disk claim added, replacing an earlier claim of the
    /// same disk.
    SetupRecord with(Claim claim) {
        var others = claims.stream().filter(one -> !one.hardware.equals(claim.hardware));
        return new SetupRecord(
                spec, Stream.concat(others, Stream.of(claim)).toList(), ownsCeph, finished);
    }

    SetupRecord asFinished() {
        return new SetupRecord(spec, claims, ownsCeph, true);
    }

    /// A disk that the set-up has begun to erase.
    ///
    /// @param identity the disk's identity when it was chosen
    /// @param hardware the disk's hardware key, as in [WholeDisk]
    /// @param signatures the on-disk signatures that the administrator has agreed to erase
    /// @param erased whether the erase has ended
    record Claim(String identity, String hardware, List<Signature> signatures, boolean erased) {
        Claim {
            Objects.requireNonNull(identity);
            Objects.requireNonNull(hardware);
            signatures = List.copyOf(signatures);
        }

        boolean isOf(WholeDisk disk) {
            return hardware.equals(disk.hardware());
        }

        /// Returns whether the disk holds only signatures approved for erasure or, once erased,
        /// content that fits a pool or OSD. If not, the disk was put to another use between two
        /// runs, and the claim is void.
        boolean covers(DiskContent content) {
            return erased ? content.fitsPoolOrOsd() : signatures.containsAll(content.signatures());
        }

        Claim asErased() {
            return new Claim(identity, hardware, signatures, true);
        }
    }
}
