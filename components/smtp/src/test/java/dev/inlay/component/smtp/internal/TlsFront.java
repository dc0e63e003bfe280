package dev.inlay.component.smtp.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.identity.Pem;
import dev.inlay.testkit.internal.redis.TestCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Gives a plain SMTP server TLS with a certificate for 127.0.0.1. GreenMail has only a certificate of its own. */
final class TlsFront implements AutoCloseable {

    static final TestCertificate CERTIFICATE = TestCertificate.create();

    private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
    private final SSLSocketFactory tls;

    TlsFront(int serverPort, boolean isImplicit) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "own",
                Pem.privateKey(CERTIFICATE.key()),
                new char[0],
                Pem.certificates(CERTIFICATE.certificate()).toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        tls = context.getSocketFactory();
        inBackground(() -> {
            while (true) {
                Socket client = listener.accept();
                inBackground(() -> serve(client, serverPort, isImplicit));
            }
        });
    }

    private long serve(Socket client, int serverPort, boolean isImplicit) throws IOException {
        try (client;
                Socket server = new Socket(listener.getInetAddress(), serverPort)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            if (!isImplicit) {
                OutputStream replies = client.getOutputStream();
                replies.write((line(server) + "\n").getBytes(UTF_8));
                line(client);
                replies.write("250-front\r\n250-AUTH PLAIN\r\n250 STARTTLS\r\n".getBytes(UTF_8));
                if (!line(client).startsWith("STARTTLS")) {
                    throw new IOException("the client goes on without TLS");
                }
                replies.write("220 go ahead\r\n".getBytes(UTF_8));
            }
            SSLSocket secure = (SSLSocket) tls.createSocket(client, null, true);
            secure.startHandshake();
            inBackground(() -> server.getInputStream().transferTo(secure.getOutputStream()));
            return secure.getInputStream().transferTo(server.getOutputStream());
        }
    }

    private static String line(Socket socket) throws IOException {
        StringBuilder line = new StringBuilder();
        InputStream input = socket.getInputStream();
        for (int next = input.read(); next >= 0 && next != '\n'; next = input.read()) {
            line.append((char) next);
        }
        return line.toString();
    }

    /** Each task ends with its socket, often by an exception. */
    private static void inBackground(Callable<Long> task) {
        Thread thread = new Thread(new FutureTask<>(task), "tls-front");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
