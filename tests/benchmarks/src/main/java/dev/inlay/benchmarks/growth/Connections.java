package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Mono;

/** Opens connections to the HTTP API and reads a key on each. Then all of them read it again at the same time. */
final class Connections implements Trial {

    private static final String STATE = "/v1.0/state/" + Manifests.STORE;
    private static final byte[] REQUEST = Payloads.utf8("GET " + STATE + "/key HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n");
    private static final String VALUE = "\"the value\"";

    private final Daprd sidecar;

    Connections(Rig rig, Path program) throws IOException {
        sidecar = rig.sidecar(program, Daprd.withAppId("connections").resource(Manifests.store(rig.own(new Redis()))));
        new HttpApiClient(sidecar.httpPort())
                .post(STATE, Payloads.utf8("[{\"key\":\"key\",\"value\":" + VALUE + "}]"))
                .block(Measurements.LIMIT);
    }

    @Override
    public List<Double> run(int size) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            double time = Measurements.microsEach(size, Mono.fromCallable(() -> {
                openAndRead(size, sockets);
                return sockets;
            }));
            return List.of(time, Measurements.mebibytes(sidecar));
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private void openAndRead(int size, List<Socket> sockets) throws IOException {
        while (sockets.size() < size) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), sidecar.httpPort());
            sockets.add(socket);
            socket.setSoTimeout((int) Measurements.LIMIT.toMillis());
            socket.getOutputStream().write(REQUEST);
            awaitValue(socket);
        }
        for (Socket socket : sockets) {
            socket.getOutputStream().write(REQUEST);
        }
        for (Socket socket : sockets) {
            awaitValue(socket);
        }
    }

    private static void awaitValue(Socket socket) throws IOException {
        byte[] buffer = new byte[1024];
        StringBuilder response = new StringBuilder();
        while (response.indexOf(VALUE) < 0) {
            int count = socket.getInputStream().read(buffer);
            response.append(new String(buffer, 0, Math.max(0, count), StandardCharsets.UTF_8));
            if (count < 0 || !response.toString().startsWith("HTTP/1.1 200")) {
                throw new IOException("the response is not the value: " + response);
            }
        }
    }
}
