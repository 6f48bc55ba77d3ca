package dev.pileus.runtime.posix;

import dev.pileus.runtime.posix.HostProcess.StandardStreams;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The daemon's ends of a child's standard streams; empty for a stream not connected to the daemon.
record ProcessStreams(
        Optional<Descriptor> input, Optional<Descriptor> output, Optional<Descriptor> errors)
        implements AutoCloseable {

    /// Sets up the requested streams and starts a program with them.
    static HostProcess start(HostProgramCall call, StandardStreams plumbing) throws IOException {
        try (var spawn = new Spawn()) {
            return switch (plumbing) {
                case StandardStreams.Terminal(var pty) -> {
                    spawn.open(0, pty.name(), Fcntl.O_RDWR);
                    spawn.duplicate(0, 1);
                    spawn.duplicate(0, 2);
                    var end = Optional.of(pty.end());
                    yield call.start(spawn, new ProcessStreams(end, end, Optional.empty()));
                }
                case StandardStreams.Files(var output, var errors) -> {
                    spawn.open(0, "/dev/null", Fcntl.O_RDONLY);
                    spawn.open(
                            1, output.toString(), Fcntl.O_WRONLY | Fcntl.O_CREAT | Fcntl.O_TRUNC);
                    spawn.open(
                            2, errors.toString(), Fcntl.O_WRONLY | Fcntl.O_CREAT | Fcntl.O_TRUNC);
                    yield call.start(
                            spawn,
                            new ProcessStreams(
                                    Optional.empty(), Optional.empty(), Optional.empty()));
                }
                case StandardStreams.Pipes none -> piped(call, spawn);
            };
        }
    }

    private static HostProcess piped(HostProgramCall call, Spawn spawn) throws IOException {
        var ours = new ArrayList<Descriptor>();
        var theirs = new ArrayList<Descriptor>();
        try {
            for (var stream = 0; stream < 3; stream++) {
                var pipe = pipe();
                var reads = stream == 0;
                theirs.add(pipe.get(reads ? 0 : 1));
                ours.add(pipe.get(reads ? 1 : 0));
                spawn.duplicate(theirs.getLast().number(), stream);
            }
            return call.start(
                    spawn,
                    new ProcessStreams(
                            Optional.of(ours.get(0)),
                            Optional.of(ours.get(1)),
                            Optional.of(ours.get(2))));
        } catch (IOException e) {
            ours.forEach(Descriptor::close);
            throw e;
        } finally {
            theirs.forEach(Descriptor::close);
        }
    }

    /// Creates a pipe and returns its read end and its write end, in that order.
    private static List<Descriptor> pipe() throws IOException {
        try (var arena = Arena.ofConfined()) {
            var ends = arena.allocate(ValueLayout.JAVA_INT, 2);
            Libc.PIPE2.call(ends, Fcntl.O_CLOEXEC);
            return List.of(
                    new Descriptor(ends.getAtIndex(ValueLayout.JAVA_INT, 0)),
                    new Descriptor(ends.getAtIndex(ValueLayout.JAVA_INT, 1)));
        }
    }

    /// Starts the program once its streams are set up.
    @FunctionalInterface
    interface HostProgramCall {
        HostProcess start(Spawn spawn, ProcessStreams streams) throws IOException;
    }

    @Override
    public void close() {
        input.ifPresent(Descriptor::close);
        output.ifPresent(Descriptor::close);
        errors.ifPresent(Descriptor::close);
    }
}
