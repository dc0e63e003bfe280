package dev.inlay.spring.payload;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.Topic;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** The ways in which a Spring application subscribes. */
@RestController
class Listeners {

    /** The number of subscriptions in this class. */
    static final int SIZE = 22;

    private static final String RAW = "rawPayload=true";

    private final Arrivals arrivals;

    /** Its first two components have the names of attributes. */
    record Parcel(String id, String expiration, BigDecimal price, BigInteger serial) {}

    Listeners(Arrivals arrivals) {
        this.arrivals = arrivals;
    }

    @Topic(name = "events.method")
    void bytes(byte[] data) {
        arrivals.add("method", data);
    }

    @Topic(name = "events.envelope")
    void envelope(CloudEvent<byte[]> event) {
        arrivals.add("method with CloudEvent", event.data());
    }

    @Topic(name = "events.list", maxEvents = 2, maxWaitMillis = 1)
    void list(List<byte[]> data) {
        arrivals.add("method with List", data.get(0));
    }

    @PostMapping("/bytes")
    @Topic(name = "events.endpoint")
    void endpoint(@RequestBody(required = false) byte @Nullable [] data) {
        arrivals.add("endpoint", Objects.requireNonNullElse(data, new byte[0]));
    }

    @PostMapping("/envelope")
    @Topic(name = "events.endpoint-envelope")
    void envelopeEndpoint(@RequestBody CloudEvent<byte[]> event) {
        arrivals.add("endpoint with CloudEvent", event.data());
    }

    @Topic(name = "raw.method", metadata = RAW)
    void raw(byte[] data) {
        arrivals.add("method", data);
    }

    @PostMapping("/raw")
    @Topic(name = "raw.endpoint", metadata = RAW)
    void rawEndpoint(@RequestBody(required = false) byte @Nullable [] data) {
        arrivals.add("endpoint", Objects.requireNonNullElse(data, new byte[0]));
    }

    @Topic(name = "text.method")
    void text(String text) {
        arrivals.add("method", text);
    }

    @PostMapping("/text")
    @Topic(name = "text.endpoint-envelope")
    void textEndpoint(@RequestBody CloudEvent<String> event) {
        arrivals.add("endpoint with CloudEvent", event.data());
    }

    @Topic(name = "raw-text.method", metadata = RAW)
    void rawText(String text) {
        arrivals.add("method", text);
    }

    @Topic(name = "days.method")
    void day(DayOfWeek day) {
        arrivals.add("method", day);
    }

    @Topic(name = "parcels.method")
    void parcel(Parcel parcel) {
        arrivals.add("method", parcel);
    }

    @PostMapping("/parcel")
    @Topic(name = "parcels.endpoint")
    void parcelEndpoint(@RequestBody Parcel parcel) {
        arrivals.add("endpoint", parcel);
    }

    @PostMapping("/parcel-envelope")
    @Topic(name = "parcels.endpoint-envelope")
    void parcelEnvelopeEndpoint(@RequestBody CloudEvent<Parcel> event) {
        arrivals.add("endpoint with CloudEvent", event.data());
    }

    @Topic(name = "raw-parcels.method", metadata = RAW)
    void rawParcel(Parcel parcel) {
        arrivals.add("method", parcel);
    }

    @PostMapping("/raw-parcel")
    @Topic(name = "raw-parcels.endpoint", metadata = RAW)
    void rawParcelEndpoint(@RequestBody Parcel parcel) {
        arrivals.add("endpoint", parcel);
    }

    @PostMapping(path = "/raw-json", consumes = "application/json")
    @Topic(name = "raw-parcels.consumes", metadata = RAW)
    void rawJsonEndpoint(@RequestBody Parcel parcel) {
        arrivals.add("endpoint with consumes", parcel);
    }

    @PostMapping("/raw-parcel-envelope")
    @Topic(name = "raw-parcels.endpoint-envelope", metadata = RAW)
    void rawParcelEnvelopeEndpoint(@RequestBody CloudEvent<Parcel> event) {
        arrivals.add("endpoint with CloudEvent", event.data());
    }

    @Topic(name = "attributes.method")
    void attributes(CloudEvent<Object> event) {
        arrivals.add("method", event);
    }

    @PostMapping("/attributes")
    @Topic(name = "attributes.endpoint")
    void attributesEndpoint(@RequestBody CloudEvent<Object> event) {
        arrivals.add("endpoint", event);
    }

    @Topic(name = "headers.method")
    void headers(MessageHeaders headers) {
        Map<String, String> all = new TreeMap<>();
        headers.forEach((name, values) -> all.put(name, String.join(",", values)));
        arrivals.add("method", all);
    }

    @PostMapping("/headers")
    @Topic(name = "headers.endpoint")
    void headersEndpoint(@RequestHeader Map<String, String> headers) {
        arrivals.add("endpoint", headers);
    }
}
