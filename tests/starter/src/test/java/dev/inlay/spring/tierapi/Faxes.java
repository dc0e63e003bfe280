package dev.inlay.spring.tierapi;

import dev.inlay.job.Durable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Is outside the packages of the web tier, which therefore knows only the interface. */
public interface Faxes {

    @Durable("fax")
    void send(String number, int pages);

    /** Has other names for the parameters. */
    class Modem implements Faxes {

        public final List<String> sent = new CopyOnWriteArrayList<>();

        @Override
        public void send(String receiver, int length) {
            sent.add(receiver + " " + length);
        }
    }
}
