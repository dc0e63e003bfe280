package dev.inlay.spring.internal.boot;

import dev.inlay.spring.internal.start.StarterGeneration;

final class SpringBoot3 implements StarterGeneration {

    @Override
    public int springBoot() {
        return 3;
    }
}
