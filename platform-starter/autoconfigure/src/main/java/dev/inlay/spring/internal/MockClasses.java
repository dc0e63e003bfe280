package dev.inlay.spring.internal;

/** Recognizes the classes that Mockito generates, without depending on Mockito. */
public final class MockClasses {

    private MockClasses() {}

    /** The mock of a concrete class has that class itself, as a rule, so it is not recognized. */
    public static boolean isGenerated(Class<?> type) {
        return type.getName().contains("$MockitoMock$");
    }
}
