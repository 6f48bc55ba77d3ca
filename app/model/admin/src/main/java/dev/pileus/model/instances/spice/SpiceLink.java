package dev.pileus.model.instances.spice;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import javax.crypto.Cipher;

/// The handshake that turns a new stream into a channel of a session.
final class SpiceLink {
    private static final int MAGIC = 0x51444552; // "REDQ"
    private static final int MAJOR = 2;
    private static final int MINOR = 2;
    private static final int HEADER_BYTES = 16;
    private static final int CAPABILITIES_OFFSET = 18;
    private static final int KEY_BYTES = 162;
    private static final int MAX_REPLY_BYTES = 4096;
    private static final int PASSWORD_AUTHENTICATION = 1;

    /// A choice of authentication, password authentication, and six-byte message headers.
    private static final int CAPABILITIES = 0b1011;

    private SpiceLink() {}

    /// Links a channel with the empty password; Incus and LXD authenticate the stream instead.
    ///
    /// @param session the ID that the main channel has received; 0 for the main channel itself
    static void establish(SpiceChannel channel, int type, int session) throws IOException {
        int size = CAPABILITIES_OFFSET + Integer.BYTES;
        var request = SpiceBody.allocate(HEADER_BYTES + size);
        request.putInt(MAGIC).putInt(MAJOR).putInt(MINOR).putInt(size);
        request.putInt(session).put((byte) type).put((byte) 0); // the first channel of its type
        request.putInt(1).putInt(0); // words of common and of channel capabilities
        channel.write(request.putInt(CAPABILITIES_OFFSET).putInt(CAPABILITIES));

        var password = emptyPassword(readKey(channel));
        channel.write(
                SpiceBody.allocate(Integer.BYTES + password.length)
                        .putInt(PASSWORD_AUTHENTICATION)
                        .put(password));
        requireSuccess(channel.read(Integer.BYTES).i32());
    }

    private static byte[] readKey(SpiceChannel channel) throws IOException {
        var header = channel.read(HEADER_BYTES);
        if (header.i32() != MAGIC || header.i32() != MAJOR) {
            throw SpiceException.malformed("link header");
        }
        header.skip(4); // minor version
        var reply = channel.read(header.u32(), MAX_REPLY_BYTES);
        requireSuccess(reply.i32());
        var key = reply.bytes(KEY_BYTES);
        long commonWords = reply.u32();
        reply.skip(4); // words of channel capabilities
        reply.seek(reply.u32());
        if (commonWords == 0 || (reply.i32() & CAPABILITIES) != CAPABILITIES) {
            throw SpiceException.unsupported("link capabilities");
        }
        return key;
    }

    private static byte[] emptyPassword(byte[] key) throws SpiceException {
        try {
            var cipher = Cipher.getInstance("RSA/ECB/OAEPWithSHA-1AndMGF1Padding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(key)));
            return cipher.doFinal(new byte[1]);
        } catch (GeneralSecurityException unusable) {
            throw SpiceException.malformed("public key: " + unusable.getMessage());
        }
    }

    private static void requireSuccess(int code) throws SpiceException {
        if (code != 0) {
            throw SpiceException.refused(code);
        }
    }
}
