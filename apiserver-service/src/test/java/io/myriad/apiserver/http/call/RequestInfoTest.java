package io.myriad.apiserver.http.call;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;

import static org.assertj.core.api.Assertions.assertThat;

class RequestInfoTest {
    /** As the cases of upstream's {@code requestinfo_test.go}, and how selectors count. */
    @ParameterizedTest
    @CsvSource(nullValues = "-", textBlock = """
            GET,    /api/v1/namespaces,                                     list,   -,     namespaces, -,      -
            GET,    /api/v1/namespaces/other,                               get,    other, namespaces, -,      other
            GET,    /api/v1/namespaces/other/pods,                          list,   other, pods,       -,      -
            GET,    /api/v1/namespaces/other/pods/foo,                      get,    other, pods,       -,      foo
            GET,    /api/v1/pods,                                           list,   -,     pods,       -,      -
            GET,    /api/v1/namespaces//pods,                               list,   -,     pods,       -,      -
            GET,    /api/v1/namespaces/other/pods/,                         list,   other, pods,       -,      -
            GET,    /api/v1/watch/pods,                                     watch,  -,     pods,       -,      -
            GET,    /api/v1/watch/namespaces/other/pods,                    watch,  other, pods,       -,      -
            GET,    /api/v1/watch/namespaces/other/pods/foo,                watch,  other, pods,       -,      foo
            GET,    /api/v1/namespaces/other/pods/foo/status,               get,    other, pods,       status, foo
            PUT,    /api/v1/namespaces/other/finalize,                      update, other, namespaces, finalize, other
            PUT,    /api/v1/namespaces/other/status,                        update, other, namespaces, status, other
            GET,    /api/v1/namespaces/other/namespaces/foo,                get,    other, namespaces, -,      foo
            POST,   /api/v1/namespaces/other/pods,                          create, other, pods,       -,      -
            PATCH,  /api/v1/namespaces/other/pods/foo,                      patch,  other, pods,       -,      foo
            DELETE, /api/v1/namespaces/other/pods/foo,                      delete, other, pods,       -,      foo
            DELETE, /api/v1/namespaces/other/pods,                          deletecollection, other, pods, -,  -
            GET,    /api/v1/pods?fieldSelector=metadata.name%3Dfoo,         list,   -,     pods,       -,      foo
            GET,    /api/v1/pods?watch=1&fieldSelector=metadata.name%3Dfoo, watch,  -,     pods,       -,      foo
            GET,    /api/v1/pods?fieldSelector=metadata.name%21%3Dfoo,      list,   -,     pods,       -,      -
            GET,    /api/v1/pods?fieldSelector=metadata.name%3Da%2Fb,       list,   -,     pods,       -,      -
            GET,    /api/v1/watch/pods?fieldSelector=metadata.name%3Dfoo,   watch,  -,     pods,       -,      -
            DELETE, /api/v1/namespaces/other/pods?fieldSelector=metadata.name%3Dfoo, deletecollection, other, pods, -, -
            """)
    void isReadFromMethodPathAndQuery(String method, String target, String verb, String namespace, String resource,
            String subresource, String name) {
        int question = target.indexOf('?');
        RequestInfo info = RequestInfo.of(method, question < 0 ? target : target.substring(0, question),
                question < 0 ? QueryParameters.NONE : QueryParameters.parse(target.substring(question + 1)));
        Authorizer.Attributes asked = info.attributes(User.ANONYMOUS);

        assertThat(asked.verb()).isEqualTo(verb);
        assertThat(asked.namespace()).isEqualTo(namespace == null ? "" : namespace);
        assertThat(asked.resource()).isEqualTo(resource);
        assertThat(asked.subresource()).isEqualTo(subresource == null ? "" : subresource);
        assertThat(asked.name()).isEqualTo(name == null ? "" : name);
    }
}
