package dev.inlay.spring.internal.boot;

import dev.inlay.spring.internal.start.StarterGeneration;

final class SpringBoot4 implements StarterGeneration {

    @Override
    public int springBoot() {
        return 4;
    }
}
