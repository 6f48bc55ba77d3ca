package dev.pileus.cli.sandbox;

import dev.pileus.api.Operation;
import dev.pileus.cli.sandbox.SandboxFolder.SandboxMember;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;

/// Builds the instructions for connecting to a sandbox from another computer. The sandbox listens
/// only on the loopback interface, so they use an `ssh` tunnel.
final class Invitation {
    private static final String CLIENT = "workstation";

    /// The index of the server's address among the fields of `SSH_CONNECTION`.
    private static final int SERVER_ADDRESS = 2;

    private static final int SERVER_PORT = 3;

    private Invitation() {}

    /// Returns the commands for connecting to the sandbox from another computer, with a new trust
    /// token. Revokes the token of an earlier call.
    static String to(SandboxMember member, Map<String, String> environment) {
        try (var client = ServerClient.open(ClientSettings.unix(member.socket()))) {
            client.operations().list().stream()
                    .filter(Invitation::isEarlier)
                    .forEach(operation -> client.operations().cancel(operation.id()));
            var token = client.certificates().createToken(CLIENT, List.of()).encode();
            return """
            From afar:   %s
                         %s --connect https://%s --token %s
            """
                    .formatted(
                            tunnel(member, environment),
                            SandboxReport.COMMAND,
                            member.address(),
                            token);
        }
    }

    private static boolean isEarlier(Operation operation) {
        var request = operation.metadata().get("request");
        return operation.operationClass().equals(Operation.CLASS_TOKEN)
                && !operation.isFinished()
                && request != null
                && request.path("name").asString("").equals(CLIENT);
    }

    /// Returns the tunnel command, with the address from `SSH_CONNECTION` if set, else the host
    /// name.
    private static String tunnel(SandboxMember member, Map<String, String> environment) {
        var ssh = environment.getOrDefault("SSH_CONNECTION", "").split(" ", -1);
        var known = ssh.length > SERVER_PORT;
        var host = known ? ssh[SERVER_ADDRESS] : hostName();
        var port = known && !ssh[SERVER_PORT].equals("22") ? "-p " + ssh[SERVER_PORT] + " " : "";
        var local = member.address().substring(member.address().indexOf(':') + 1);
        return "ssh -fN -L %s:%s %s%s@%s"
                .formatted(local, member.address(), port, System.getProperty("user.name"), host);
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameless) {
            return "THIS-HOST";
        }
    }
}
