package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.jcraft.jsch.AgentIdentityRepository;
import com.jcraft.jsch.Identity;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.KeyPair;
import com.jcraft.jsch.SSHAgentConnector;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SshKeysTest {
    private static final Path AGENT = Path.of("/usr/bin/ssh-agent");

    @TempDir private Path folder;

    @Test
    void offersTheKeyOfAFileBeforeThoseOfTheAgent() throws Exception {
        assumeTrue(Files.isExecutable(AGENT), "openssh-client is not installed");
        var ssh = new JSch();
        var own = KeyPair.genKeyPair(ssh, KeyPair.ECDSA, 256);
        var held = KeyPair.genKeyPair(ssh, KeyPair.ECDSA, 256);
        own.writePrivateKey(folder.resolve("key").toString());
        ssh.addIdentity(folder.resolve("key").toString());
        var socket = folder.resolve("agent");
        var process = new ProcessBuilder(AGENT.toString(), "-D", "-a", socket.toString()).start();
        try {
            assertThat(process.inputReader().readLine()).contains("SSH_AUTH_SOCK");
            var agent = new AgentIdentityRepository(new SSHAgentConnector(socket));
            agent.add(held.forSSHAgent());

            SshKeys.addAgent(ssh, socket);

            assertThat(ssh.getIdentityRepository().getIdentities())
                    .map(Identity::getPublicKeyBlob)
                    .containsExactly(own.getPublicKeyBlob(), held.getPublicKeyBlob());
            assertThat(agent.getIdentities()).hasSize(1);
        } finally {
            process.destroy();
        }
    }
}
