package dev.inlay.docs.guides;

import dev.inlay.test.InlayTest;
import dev.inlay.test.TestContract;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

@InlayTest
class ContractTests {

    @Test
    void storedWorkStillRuns(@Autowired ApplicationContext context) {
        TestContract.assertCompatible(context, "inlay-contract.yaml");
    }
}
