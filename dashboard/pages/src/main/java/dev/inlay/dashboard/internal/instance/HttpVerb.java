package dev.inlay.dashboard.internal.instance;

/** The method of an HTTP request, in upper case. */
public record HttpVerb(String name) {

    public static final HttpVerb GET = new HttpVerb("GET");
    public static final HttpVerb POST = new HttpVerb("POST");
    public static final HttpVerb DELETE = new HttpVerb("DELETE");

    @Override
    public String toString() {
        return name;
    }
}
