# Lets helm render the Go templates of ApplicationSets, which have the same functions (sprig).
apiVersion: v2
name: go-templates
version: 1.0.0
