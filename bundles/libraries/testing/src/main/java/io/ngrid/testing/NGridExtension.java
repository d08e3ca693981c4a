package io.ngrid.testing;

import io.ngrid.api.NGridConfig;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit 5 extension that gives each test its own {@link TestNode}, and closes it afterwards. Declare the node as a
 * parameter of the test, or of a {@code @BeforeEach} or {@code @AfterEach} method. Tests can run in parallel.
 */
public final class NGridExtension implements BeforeEachCallback, ParameterResolver, AfterEachCallback {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(NGridExtension.class);

    private final Consumer<NGridConfig.Builder> configuration;

    /** Uses the default configuration, for {@code @ExtendWith}. */
    public NGridExtension() {
        this(config -> {});
    }

    /** Changes the configuration as {@link TestNode#start(Consumer)} does, for {@code @RegisterExtension}. */
    public NGridExtension(Consumer<NGridConfig.Builder> configuration) {
        this.configuration = Objects.requireNonNull(configuration, "configuration");
    }

    /** If several instances apply, the last one provides the node, so that a nested class can have its own configuration. */
    @Override
    public void beforeEach(ExtensionContext context) {
        context.getStore(NAMESPACE).put(NGridExtension.class, this);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestNode.class
                && equals(context.getStore(NAMESPACE).getOrDefault(NGridExtension.class, NGridExtension.class, this));
    }

    @Override
    public TestNode resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException(
                    "each test has its own TestNode, so declare it as a parameter of the test or of a"
                            + " @BeforeEach method; to share one among tests, call TestNode.start() and close it yourself");
        }
        ExtensionContext.Store store = context.getStore(NAMESPACE);
        // The key keeps the invocations of a parameterized test from inheriting one node.
        TestNode node = store.get(context.getUniqueId(), TestNode.class);
        if (node == null) {
            node = TestNode.start(configuration);
            store.put(context.getUniqueId(), node);
        }
        return node;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        TestNode node = context.getStore(NAMESPACE).remove(context.getUniqueId(), TestNode.class);
        if (node != null) {
            node.close();
        }
    }
}
