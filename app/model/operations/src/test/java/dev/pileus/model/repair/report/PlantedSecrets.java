package dev.pileus.model.repair.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.JoinToken;
import dev.pileus.api.TrustToken;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.IdentityPem;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Newly generated secrets, in the forms in which programs log them.
public final class PlantedSecrets {
    private static final int PIECE = 12;

    private final SecureRandom random = new SecureRandom();
    private final List<String> secrets = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();

    public PlantedSecrets() throws GeneralSecurityException {
        plantKey(
                IdentityPem.of(new ClientCertificates(Clock.systemUTC(), random).create("me"))
                        .key());
        var rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(2048);
        plantKey(
                "-----BEGIN PRIVATE KEY-----\n"
                        + Base64.getMimeEncoder(64, new byte[] {'\n'})
                                .encodeToString(rsa.generateKeyPair().getPrivate().getEncoded())
                        + "\n-----END PRIVATE KEY-----");
        var addresses = List.of("192.0.2.1:8443");
        plant(
                new JoinToken("m4", hex(), addresses, hex(), Instant.EPOCH).encode(),
                "Cannot join with # now");
        plant(
                new TrustToken("me", hex(), addresses, hex(), Instant.EPOCH).encode(),
                "incus remote add lab #");
        var url = Base64.getUrlEncoder().withoutPadding();
        plant(
                url.encodeToString("{\"alg\":\"HS256\"}".getBytes(UTF_8))
                        + "."
                        + url.encodeToString("{\"sub\":\"admin\"}".getBytes(UTF_8))
                        + "."
                        + url.encodeToString(bytes(32)),
                "Rejected #",
                "Authorization: Bearer #");
        plant(
                hex(),
                "GET wss://m1:8443/1.0/operations/1/websocket?secret=# failed",
                "{\"fds\":{\"0\":\"#\"}}",
                "map[control:#]");
        var ceph = bytes(28);
        ceph[0] = 1;
        ceph[1] = 0;
        plant(
                Base64.getEncoder().encodeToString(ceph),
                "[client.admin]\n\tkey = #",
                "ceph auth printed #",
                "mount -o name=admin,secret=#");
        plant(
                Base64.getEncoder().encodeToString(bytes(32)),
                "{\"encrypt\":\"#\"}",
                "AWS_SECRET_ACCESS_KEY=#");
        plant(Base64.getEncoder().encodeToString(bytes(16)), "{\"mac\":{\"k\":\"#\"}}");
        plant(
                word(),
                "rest:https://me:#@backup/repo",
                "proxy me:#@proxy:3128 refused",
                "POST https://hooks.example.com/#",
                "Authorization: Token #",
                "sshpass -p # ssh m1");
        plant(
                word() + " " + word(),
                "{\"password\": \"#\"}",
                "body=\"{\\\"password\\\":\\\"#\\\"}\"",
                "tool --password '#'",
                "tool --passphrase=#",
                "password=#",
                "RESTIC_PASSWORD=#",
                "password: |\n  #",
                "config set core.trust_password #",
                "Wrong password \"#\"",
                "err=\"Invalid value \\\"#\\\" for key \\\"environment.DB\\\"\"",
                "Invalid value \"#\" for core.trust_password",
                "Login[user=me, clientSecret=#]");
    }

    /// Returns the messages that hold the secrets. Some have several lines.
    public List<String> messages() {
        return List.copyOf(messages);
    }

    /// Fails if a text holds twelve consecutive characters of any secret.
    public void assertAbsentFrom(String text) {
        for (var secret : secrets) {
            for (int start = 0; start + PIECE <= secret.length(); start++) {
                var piece = secret.substring(start, start + PIECE);
                if (text.contains(piece)) {
                    throw new AssertionError(
                            "A secret is in "
                                    + text.lines().filter(line -> line.contains(piece)).toList());
                }
            }
        }
    }

    private void plantKey(String pem) {
        secrets.add(pem.replaceAll("-----.*-----|\\s", ""));
        var headless = pem.substring(pem.indexOf('\n') + 50);
        var endless = pem.substring(0, pem.indexOf('\n') + 80);
        for (var part : List.of("Cannot load " + pem, headless, endless)) {
            messages.addAll(
                    List.of(
                            part,
                            part.replace("\n", "\\n"),
                            part.replace("\n", " "),
                            part.replace("\n", "\r\n")));
        }
        messages.add(pem.replace("\n", "\nincusd[7]: "));
    }

    private void plant(String secret, String... forms) {
        secrets.add(secret);
        Stream.of(forms).map(form -> form.replace("#", secret)).forEach(messages::add);
    }

    /// Returns lower-case letters, which only their context gives away as a secret.
    private String word() {
        return random.ints(14, 'a', 'z')
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    private String hex() {
        return HexFormat.of().formatHex(bytes(32));
    }

    private byte[] bytes(int count) {
        var bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
