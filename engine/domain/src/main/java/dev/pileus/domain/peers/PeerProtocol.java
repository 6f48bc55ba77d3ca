package dev.pileus.domain.peers;

import dev.pileus.api.ApiException;
import java.util.List;

/// The version of the messages between members.
///
/// A change that older members would misread needs a new version, and each version begins with a
/// schema step of its own, which may be empty. The migration thus switches all members to the new
/// protocol at one point of the log, and they wait for it as for any new schema.
public final class PeerProtocol {
    /// The database schema version with which each peer protocol version begins, starting with
    /// protocol version 1.
    static final List<Integer> FIRST_SCHEMAS = List.of(1);

    /// The peer protocol version that this program uses.
    public static final int VERSION = FIRST_SCHEMAS.size();

    private PeerProtocol() {}

    /// Checks that this member can understand a message.
    ///
    /// @param sent the version that the sender states; empty from programs that state none, which
    ///   speak version 1
    /// @throws ApiException 503 if the versions differ, unless the type is [Message.Unversioned]
    public static void check(Class<?> type, String sent) {
        var version = sent.isEmpty() ? "1" : sent;
        if (!version.equals(Integer.toString(VERSION)) && !isUnversioned(type)) {
            throw new ApiException(
                    503,
                    "This member speaks peer protocol %d and the sender %s: finish the upgrade"
                            .formatted(VERSION, version));
        }
    }

    public static boolean isUnversioned(Class<?> type) {
        return Message.Unversioned.class.isAssignableFrom(type);
    }
}
