package dev.inlay.spring.internal;

/** Recognizes the mocks of tests without depending on Mockito. */
public final class Mocks {

    /** Part of the names of the classes that Mockito generates. The mock of a concrete class has that class itself, as a rule. */
    public static final String MARK = "$MockitoMock$";

    private Mocks() {}
}
