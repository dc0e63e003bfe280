package com.example.secured;

import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.httpBasic;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.test.web.servlet.MockMvc;

@SpringBootTest(properties = {"spring.security.user.name=ada", "spring.security.user.password=secret"})
@AutoConfigureMockMvc
class SecuredApplicationTests {

    @Autowired
    private MockMvc http;

    @Test
    void theHomePageRequiresNoAuthentication() throws Exception {
        http.perform(get("/")).andExpect(status().isOk()).andExpect(content().string("welcome"));
    }

    @Test
    void allOtherPagesRequireAuthentication() throws Exception {
        http.perform(get("/me")).andExpect(status().isUnauthorized());
        http.perform(get("/actuator/health")).andExpect(status().isUnauthorized());
        http.perform(get("/me").with(httpBasic("ada", "secret")))
                .andExpect(content().string("ada"));
    }
}
