raftns bundles the following libraries in lib/, unmodified. Each is listed with its Maven coordinates, the licences that
it declares, and its home page. Maven Central has the sources of each under the same coordinates.
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>

${library.groupId}:${library.artifactId}:${library.version}
    ${entry.getValue()?join(", ")}
<#if library.url??>
    ${library.url}
</#if>
</#list>
