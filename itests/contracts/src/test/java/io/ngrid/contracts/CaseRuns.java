package io.ngrid.contracts;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** Runs a {@link Case} on each handle, on the leader and on a follower. */
final class CaseRuns implements TestTemplateInvocationContextProvider {
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        List<TestTemplateInvocationContext> runs = new ArrayList<>();
        for (Handle handle : Handle.values()) {
            if (handle == Handle.CLIENT && !ClientSubject.canRun(context.getRequiredTestMethod())) {
                continue;
            }
            if (handle == Handle.TEST_NODE || !closesNode(context)) {
                runs.add(new Run(handle, true));
            }
            if (handle != Handle.TEST_NODE) {
                runs.add(new Run(handle, false));
            }
        }
        return runs.stream();
    }

    private static boolean closesNode(ExtensionContext context) {
        return context.getRequiredTestMethod().getAnnotation(Case.class).closesNode();
    }

    private record Run(Handle handle, boolean onLeader)
            implements TestTemplateInvocationContext, InvocationInterceptor {
        @Override
        public String getDisplayName(int index) {
            return handle + (onLeader ? " on the leader" : " on a follower");
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            Nodes nodes = SharedNodes.of(context);
            Contract contract = (Contract) context.getRequiredTestInstance();
            try {
                nodes.deleteAll(handle);
                contract.open(nodes, handle, onLeader ? nodes.leader : nodes.restarting);
                invocation.proceed();
                contract.calls.verifyClaimsOf(method.getExecutable());
            } catch (Throwable e) { // Maven reports only the number of the run
                throw new AssertionError(context.getDisplayName() + ": " + e, e);
            } finally {
                if (closesNode(context)) {
                    nodes.subject(handle, nodes.restarting).restart();
                }
            }
        }
    }
}
