package dev.pileus.cloud.host;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.host.DiskContent.Signature;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What a server remembers of the last set-up that it took part in.
///
/// @param ownsCeph whether the server had no Ceph when this set-up chose it, so that all of Ceph's
///   files are the set-up's
record SetupRecord(CloudSpec spec, List<Claim> claims, boolean ownsCeph, boolean finished) {
    SetupRecord {
        Objects.requireNonNull(spec);
        claims = List.copyOf(claims);
    }

    /// Returns a copy with a claim, which replaces an earlier one of that disk.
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
    /// @param identity the disk's when it was chosen
    /// @param hardware as in [WholeDisk]
    /// @param signatures what the administrator has agreed to erase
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

        /// Returns whether the set-up explains what the disk holds now. If not, the disk was put to
        /// another use between two runs, and the claim is void.
        boolean covers(DiskContent content) {
            return erased ? content.fitsPoolOrOsd() : signatures.containsAll(content.signatures());
        }

        Claim asErased() {
            return new Claim(identity, hardware, signatures, true);
        }
    }
}
