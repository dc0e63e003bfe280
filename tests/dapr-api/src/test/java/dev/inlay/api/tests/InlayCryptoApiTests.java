package dev.inlay.api.tests;

import java.nio.file.Path;

class InlayCryptoApiTests extends CryptoApiContract {

    @Override
    int start(CryptoTarget inlay, Path folder) {
        return inlay.grpcPort();
    }
}
