package dev.inlay.controlplane.sentry;

import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.PeerMatchers;
import dev.inlay.internal.network.identity.WorkloadIdentity;
import dev.inlay.time.TimeSource;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** TLS handshakes between two peers in one thread, without sockets. */
final class Handshakes {

    private static final int BUFFER_SIZE = 1 << 16;

    private Handshakes() {}

    static SSLEngine client(WorkloadIdentity identity, TimeSource time) {
        return new IdentityTls(identity, time).engine(true, PeerMatchers.any());
    }

    static SSLEngine server(WorkloadIdentity identity, TimeSource time) {
        return new IdentityTls(identity, time).engine(false, PeerMatchers.any());
    }

    /** Runs the handshake; throws an exception if one side rejects the certificate of the other. */
    static void complete(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_SIZE);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_SIZE);
        client.beginHandshake();
        server.beginHandshake();
        for (int rounds = 0; rounds < 50; rounds++) {
            send(client, toServer);
            receive(server, toServer);
            send(server, toClient);
            receive(client, toClient);
            if (isDone(client) && isDone(server)) {
                return;
            }
        }
        throw new SSLException("the handshake does not finish");
    }

    private static boolean isDone(SSLEngine engine) {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    private static void send(SSLEngine from, ByteBuffer out) throws SSLException {
        while (from.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            var unused = from.wrap(ByteBuffer.allocate(0), out);
            runTasks(from);
        }
    }

    private static void receive(SSLEngine to, ByteBuffer in) throws SSLException {
        in.flip();
        ByteBuffer plain = ByteBuffer.allocate(BUFFER_SIZE);
        while (in.hasRemaining()) {
            var unused = to.unwrap(in, plain);
            runTasks(to);
            if (to.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                break;
            }
        }
        in.compact();
    }

    private static void runTasks(SSLEngine engine) {
        while (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
            engine.getDelegatedTask().run();
        }
    }
}
