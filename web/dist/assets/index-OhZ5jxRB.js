const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./runchart-C8fcSFeV.js","./datatable-APdwh_s3.js","./datatable-C0wapvRO.css","./runchart-BD6x3-rT.css","./preview-Cz_dSSF5.js","./words-C6kSZzXZ.js","./code-CMp3L3mO.js","./dist-BAjmeqmM.js","./platform-D8gTHuuu.js","./picture-B5kCgsA6.js","./canvas-CqCWy2PX.js","./arrow-up-YX3zW35Z.js","./questions-DgngHDMl.js","./lineage-DS8CuXvn.js","./effects-UB49G0J-.js","./toolbar-DPg33HZ8.js","./export-6lrPQTyz.js","./lineage-D84EziDP.css","./affected-QWwC2wwm.js","./download-CnQk-xtS.js","./deadlines-DgRvqAgc.js","./deadlineform-C7yRypSE.js","./nodepicker-Cg7-zlbU.js","./matches-DGTJtkWv.js","./reports-DdtYpoG1.js","./table-CdCVnKYj.js","./incidents-BModLrIB.js","./roles-BI4of5r7.js","./operations-C0AE-dN5.js"])))=>i.map(i=>d[i]);
var e=Object.create,t=Object.defineProperty,n=Object.getOwnPropertyDescriptor,r=Object.getOwnPropertyNames,i=Object.getPrototypeOf,a=Object.prototype.hasOwnProperty,o=(e,t)=>()=>(t||(e((t={exports:{}}).exports,t,t.exports),e=null),t.exports),s=(e,n)=>{let r=Object.setPrototypeOf({},null);for(var i in e)t(r,i,{get:e[i],enumerable:!0});return n&1||t(r,Symbol.toStringTag,{value:`Module`}),n&2?r:Object.preventExtensions(r)},c=(e,i,o,s)=>{if(i&&typeof i==`object`||typeof i==`function`)for(let c of r(i))!a.call(e,c)&&c!==o&&(s=n(i,c),t(e,c,{get:s&&s.get&&!s.configurable?s.get:()=>i[c],enumerable:!s||s.enumerable}));return e},l=(n,r,o)=>(o=n==null?{}:e(i(n)),c(r||!n||!n.__esModule||!a.call(n,`default`)?t(o,`default`,{value:n,enumerable:!0}):o,n));(function(){let e=document.createElement(`link`).relList;if(e&&e.supports&&e.supports(`modulepreload`))return;for(let e of document.querySelectorAll(`link[rel="modulepreload"]`))t(e);new MutationObserver(e=>{for(let n of e)if(n.type===`childList`)for(let e of n.addedNodes)e.tagName===`LINK`&&e.rel===`modulepreload`&&t(e)}).observe(document,{childList:!0,subtree:!0});function t(e){var t;if(e.ep)return;e.ep=!0;let n=(t={},e.integrity&&(t.integrity=e.integrity),e.referrerPolicy&&(t.referrerPolicy=e.referrerPolicy),t.credentials=e.crossOrigin===`use-credentials`?`include`:e.crossOrigin===`anonymous`?`omit`:`same-origin`,t);fetch(e.href,n)}})();var u=o((e=>{var t=Symbol.for(`react.transitional.element`),n=Symbol.for(`react.portal`),r=Symbol.for(`react.fragment`),i=Symbol.for(`react.strict_mode`),a=Symbol.for(`react.profiler`),o=Symbol.for(`react.consumer`),s=Symbol.for(`react.context`),c=Symbol.for(`react.forward_ref`),l=Symbol.for(`react.suspense`),u=Symbol.for(`react.memo`),d=Symbol.for(`react.lazy`),f=Symbol.for(`react.activity`),p=Symbol.for(`react.view_transition`),m=Symbol.iterator,h={isMounted:function(){return!1},enqueueForceUpdate:function(){},enqueueReplaceState:function(){},enqueueSetState:function(){}},g=Object.assign,_={};function v(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}v.prototype.isReactComponent={},v.prototype.setState=function(e,t){if(typeof e!=`object`&&typeof e!=`function`&&e!=null)throw Error(`takes an object of state variables to update or a function which returns an object of state variables.`);this.updater.enqueueSetState(this,e,t,`setState`)},v.prototype.forceUpdate=function(e){this.updater.enqueueForceUpdate(this,e,`forceUpdate`)};function y(){}y.prototype=v.prototype;function b(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}var x=b.prototype=new y;x.constructor=b,g(x,v.prototype),x.isPureReactComponent=!0;var S=Array.isArray;function C(){}var w={H:null,A:null,T:null,S:null},ee=Object.prototype.hasOwnProperty;function T(e,n,r){var i=r.ref;return{$$typeof:t,type:e,key:n,ref:i===void 0?null:i,props:r}}function E(e){return typeof e==`object`&&!!e&&e.$$typeof===t}var te=/\/+/g;function D(e,t){return typeof e==`object`&&e&&e.key!=null?function(e){var t={"=":`=0`,":":`=2`};return`$`+e.replace(/[=:]/g,function(e){return t[e]})}(``+e.key):t.toString(36)}function ne(e){switch(e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason;default:switch(typeof e.status==`string`?e.then(C,C):(e.status=`pending`,e.then(function(t){e.status===`pending`&&(e.status=`fulfilled`,e.value=t)},function(t){e.status===`pending`&&(e.status=`rejected`,e.reason=t)})),e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason}}throw e}function re(e,r,i,a,o){var s=typeof e;(s===`undefined`||s===`boolean`)&&(e=null);var c=!1;if(e===null)c=!0;else switch(s){case`bigint`:case`string`:case`number`:c=!0;break;case`object`:switch(e.$$typeof){case t:case n:c=!0;break;case d:return c=e._init,re(c(e._payload),r,i,a,o)}}if(c)return o=o(e),c=a===``?`.`+D(e,0):a,S(o)?(i=``,c!=null&&(i=c.replace(te,`$&/`)+`/`),re(o,r,i,``,function(e){return e})):o!=null&&(E(o)&&(o=function(e,t){return T(e.type,t,e.props)}(o,i+(o.key==null||e&&e.key===o.key?``:(``+o.key).replace(te,`$&/`)+`/`)+c)),r.push(o)),1;c=0;var l=a===``?`.`:a+`:`;if(S(e))for(var u=0;u<e.length;u++)a=e[u],s=l+D(a,u),c+=re(a,r,i,s,o);else if(typeof(u=function(e){return typeof e!=`object`||!e?null:typeof(e=m&&e[m]||e[`@@iterator`])==`function`?e:null}(e))==`function`)for(e=u.call(e),u=0;!(a=e.next()).done;)a=a.value,s=l+D(a,u++),c+=re(a,r,i,s,o);else if(s===`object`){if(typeof e.then==`function`)return re(ne(e),r,i,a,o);throw r=String(e),Error(`Objects are not valid as a React child (found: `+(r===`[object Object]`?`object with keys {`+Object.keys(e).join(`, `)+`}`:r)+`). If you meant to render a collection of children, use an array instead.`)}return c}function ie(e,t,n){if(e==null)return e;var r=[],i=0;return re(e,r,``,``,function(e){return t.call(n,e,i++)}),r}function O(e){if(e._status===-1){var t=(0,e._result)();t.then(function(n){(e._status===0||e._status===-1)&&(e._status=1,e._result=n,t.status===void 0&&(t.status=`fulfilled`,t.value=n))},function(n){(e._status===0||e._status===-1)&&(e._status=2,e._result=n,t.status===void 0&&(t.status=`rejected`,t.reason=n))}),e._status===-1&&(e._status=0,e._result=t)}if(e._status===1)return e._result.default;throw e._result}var ae=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)};function oe(e){var t=w.T,n={};n.types=t===null?null:t.types,w.T=n;try{var r=e(),i=w.S;i!==null&&i(n,r),typeof r==`object`&&r&&typeof r.then==`function`&&r.then(C,ae)}catch(e){ae(e)}finally{t!==null&&n.types!==null&&(t.types=n.types),w.T=t}}function se(e){var t=w.T;if(t!==null){var n=t.types;n===null?t.types=[e]:n.indexOf(e)===-1&&n.push(e)}else oe(se.bind(null,e))}var ce={map:ie,forEach:function(e,t,n){ie(e,function(){t.apply(this,arguments)},n)},count:function(e){var t=0;return ie(e,function(){t++}),t},toArray:function(e){return ie(e,function(e){return e})||[]},only:function(e){if(!E(e))throw Error(`React.Children.only expected to receive a single React element child.`);return e}};e.Activity=f,e.Children=ce,e.Component=v,e.Fragment=r,e.Profiler=a,e.PureComponent=b,e.StrictMode=i,e.Suspense=l,e.ViewTransition=p,e.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=w,e.__COMPILER_RUNTIME={__proto__:null,c:function(e){return w.H.useMemoCache(e)}},e.addTransitionType=se,e.cache=function(e){return function(){return e.apply(null,arguments)}},e.cacheSignal=function(){return null},e.cloneElement=function(e,t,n){if(e==null)throw Error(`The argument must be a React element, but you passed `+e+`.`);var r=g({},e.props),i=e.key;if(t!=null)for(a in t.key!==void 0&&(i=``+t.key),t)!ee.call(t,a)||a===`key`||a===`__self`||a===`__source`||a===`ref`&&t.ref===void 0||(r[a]=t[a]);var a=arguments.length-2;if(a===1)r.children=n;else if(1<a){for(var o=Array(a),s=0;s<a;s++)o[s]=arguments[s+2];r.children=o}return T(e.type,i,r)},e.createContext=function(e){return e={$$typeof:s,_currentValue:e,_currentValue2:e,_threadCount:0,Provider:null,Consumer:null},e.Provider=e,e.Consumer={$$typeof:o,_context:e},e},e.createElement=function(e,t,n){var r,i={},a=null;if(t!=null)for(r in t.key!==void 0&&(a=``+t.key),t)ee.call(t,r)&&r!==`key`&&r!==`__self`&&r!==`__source`&&(i[r]=t[r]);var o=arguments.length-2;if(o===1)i.children=n;else if(1<o){for(var s=Array(o),c=0;c<o;c++)s[c]=arguments[c+2];i.children=s}if(e&&e.defaultProps)for(r in o=e.defaultProps)i[r]===void 0&&(i[r]=o[r]);return T(e,a,i)},e.createRef=function(){return{current:null}},e.forwardRef=function(e){return{$$typeof:c,render:e}},e.isValidElement=E,e.lazy=function(e){return{$$typeof:d,_payload:{_status:-1,_result:e},_init:O}},e.memo=function(e,t){return{$$typeof:u,type:e,compare:t===void 0?null:t}},e.startTransition=oe,e.unstable_useCacheRefresh=function(){return w.H.useCacheRefresh()},e.use=function(e){return w.H.use(e)},e.useActionState=function(e,t,n){return w.H.useActionState(e,t,n)},e.useCallback=function(e,t){return w.H.useCallback(e,t)},e.useContext=function(e){return w.H.useContext(e)},e.useDebugValue=function(){},e.useDeferredValue=function(e,t){return w.H.useDeferredValue(e,t)},e.useEffect=function(e,t){return w.H.useEffect(e,t)},e.useEffectEvent=function(e){return w.H.useEffectEvent(e)},e.useId=function(){return w.H.useId()},e.useImperativeHandle=function(e,t,n){return w.H.useImperativeHandle(e,t,n)},e.useInsertionEffect=function(e,t){return w.H.useInsertionEffect(e,t)},e.useLayoutEffect=function(e,t){return w.H.useLayoutEffect(e,t)},e.useMemo=function(e,t){return w.H.useMemo(e,t)},e.useOptimistic=function(e,t){return w.H.useOptimistic(e,t)},e.useReducer=function(e,t,n){return w.H.useReducer(e,t,n)},e.useRef=function(e){return w.H.useRef(e)},e.useState=function(e){return w.H.useState(e)},e.useSyncExternalStore=function(e,t,n){return w.H.useSyncExternalStore(e,t,n)},e.useTransition=function(){return w.H.useTransition()},e.version=`19.3.1`})),d=o(((e,t)=>{t.exports=u()})),f=l(d(),1),p=l(d()),m=f.createContext(!1),h=()=>f.useContext(m);m.Provider;var g=o((e=>{var t=Symbol.for(`react.transitional.element`);function n(e,n,r){var i=null;if(r!==void 0&&(i=``+r),n.key!==void 0&&(i=``+n.key),`key`in n)for(var a in r={},n)a!==`key`&&(r[a]=n[a]);else r=n;return n=r.ref,{$$typeof:t,type:e,key:i,ref:n===void 0?null:n,props:r}}e.Fragment=Symbol.for(`react.fragment`),e.jsx=n,e.jsxs=n})),_=o(((e,t)=>{t.exports=g()})),v=_(),y=f.createContext(void 0),b=e=>{let t=f.useContext(y);if(e)return e;if(!t)throw Error(`No QueryClient set, use QueryClientProvider to set one`);return t},x=({client:e,children:t})=>(f.useEffect(()=>(e.mount(),()=>{e.unmount()}),[e]),v.jsx(y.Provider,{value:e,children:t})),S=f.createContext(function(){let e=!1;return{clearReset:()=>{e=!1},reset:()=>{e=!0},isReset:()=>e}}()),C=()=>f.useContext(S),w=class{constructor(){this.listeners=new Set,this.subscribe=this.subscribe.bind(this)}subscribe(e){return this.listeners.add(e),this.onSubscribe(),()=>{this.listeners.delete(e),this.onUnsubscribe()}}hasListeners(){return this.listeners.size>0}onSubscribe(){}onUnsubscribe(){}},ee=new class extends w{#e;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e();return window.addEventListener(`visibilitychange`,t,!1),()=>{window.removeEventListener(`visibilitychange`,t)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(e=>{typeof e==`boolean`?this.setFocused(e):this.onFocus()})}setFocused(e){this.#e!==e&&(this.#e=e,this.onFocus())}onFocus(){let e=this.isFocused();this.listeners.forEach(t=>{t(e)})}isFocused(){return typeof this.#e==`boolean`?this.#e:globalThis.document?.visibilityState!==`hidden`}},T={setTimeout:(e,t)=>setTimeout(e,t),clearTimeout:e=>clearTimeout(e),setInterval:(e,t)=>setInterval(e,t),clearInterval:e=>clearInterval(e)},E=new class{#e=T;setTimeoutProvider(e){this.#e=e}setTimeout(e,t){return this.#e.setTimeout(e,t)}clearTimeout(e){this.#e.clearTimeout(e)}setInterval(e,t){return this.#e.setInterval(e,t)}clearInterval(e){this.#e.clearInterval(e)}},te=typeof window>`u`||`Deno`in globalThis;function D(){}function ne(e,t){return typeof e==`function`?e(t):e}function re(e){return typeof e==`number`&&e>=0&&e!==1/0}function ie(e,t){return Math.max(e+(t||0)-Date.now(),0)}function O(e,t){return typeof e==`function`?e(t):e}function ae(e,t){let{type:n=`all`,exact:r,fetchStatus:i,predicate:a,queryKey:o,stale:s}=e;if(o){if(r){if(t.queryHash!==se(o,t.options))return!1}else if(!le(t.queryKey,o))return!1}if(n!==`all`){let e=t.isActive();if(n===`active`&&!e||n===`inactive`&&e)return!1}return!(typeof s==`boolean`&&t.isStale()!==s||i&&i!==t.state.fetchStatus||a&&!a(t))}function oe(e,t){let{exact:n,status:r,predicate:i,mutationKey:a}=e;if(a){if(!t.options.mutationKey)return!1;if(n){if(ce(t.options.mutationKey)!==ce(a))return!1}else if(!le(t.options.mutationKey,a))return!1}return!(r&&t.state.status!==r||i&&!i(t))}function se(e,t){return(t?.queryKeyHashFn||ce)(e)}function ce(e){return JSON.stringify(e,(e,t)=>me(t)?Object.keys(t).sort().reduce((e,n)=>(e[n]=t[n],e),{}):t)}function le(e,t){if(e===t)return!0;if(typeof e!=typeof t)return!1;if(e&&t&&typeof e==`object`&&typeof t==`object`){if(Array.isArray(e)!==Array.isArray(t))return!1;if(Array.isArray(e)&&Array.isArray(t)){if(t.length>e.length)return!1;for(let n=0;n<t.length;n++)if(!le(e[n],t[n]))return!1;return!0}let n=Object.keys(t);for(let r of n)if(!le(e[r],t[r]))return!1;return!0}return!1}var ue=Object.prototype.hasOwnProperty;function de(e,t,n=0){if(e===t)return e;if(n>500)return t;let r=pe(e)&&pe(t);if(!r&&!(me(e)&&me(t)))return t;let i=(r?e:Object.keys(e)).length,a=r?t:Object.keys(t),o=a.length,s=r?Array(o):{},c=0;for(let l=0;l<o;l++){let o=r?l:a[l],u=e[o],d=t[o];if(u===d){s[o]=u,(r?l<i:ue.call(e,o))&&c++;continue}if(u===null||d===null||typeof u!=`object`||typeof d!=`object`){s[o]=d;continue}let f=de(u,d,n+1);s[o]=f,f===u&&c++}return i===o&&c===i?e:s}function fe(e,t){if(!t||Object.keys(e).length!==Object.keys(t).length)return!1;for(let n of Object.keys(e))if(!ue.call(t,n)||e[n]!==t[n])return!1;return!0}function pe(e){return Array.isArray(e)&&e.length===Object.keys(e).length}function me(e){if(!he(e))return!1;let t=Object.getPrototypeOf(e),n=t?.constructor;if(n===void 0)return!0;if(typeof n!=`function`)return!1;let r=n.prototype;return!(!he(r)||!r.hasOwnProperty(`isPrototypeOf`)||t!==Object.prototype)}function he(e){return Object.prototype.toString.call(e)===`[object Object]`}function ge(e,t,n){return typeof n.structuralSharing==`function`?n.structuralSharing(e,t):n.structuralSharing===!1?t:de(e,t)}function _e(e){return e}function ve(e,t,n,r){let i=r?[t,...e]:[...e,t];return n&&i.length>n?r?i.slice(0,n):i.slice(-n):i}var k=Symbol();function A(e,t){return!e.queryFn&&t?.initialPromise?()=>t.initialPromise:!e.queryFn||e.queryFn===k?()=>Promise.reject(Error(`Missing queryFn: '${e.queryHash}'`)):e.queryFn}function ye(e,t){return typeof e==`function`?e(...t):!!e}var be=Symbol();function xe(e,t,n,r){let i=!1,a;return Object.defineProperties(e,{[be]:{value:r},signal:{enumerable:!0,get:()=>(a??=t(),i||(i=!0,a.aborted?n():a.addEventListener(`abort`,n,{once:!0})),a)}}),e}var Se=()=>te,Ce=()=>Se();function j(e){return{onFetch:(t,n)=>{let r=t.options,i=t.fetchOptions?.meta?.fetchMore?.direction,a=t.state.data?.pages||[],o=t.state.data?.pageParams||[],s={pages:[],pageParams:[]},c=0,l=async()=>{let n=!1,l=t,u=e=>{xe(e,()=>t.signal,()=>n=!0,l[be])},d=A(t.options,t.fetchOptions),f=async(e,r,i)=>{if(n)return Promise.reject(t.signal.reason);if(r==null&&e.pages.length)return Promise.resolve(e);let a=(()=>{let e={client:t.client,queryKey:t.queryKey,pageParam:r,direction:i?`backward`:`forward`,meta:t.options.meta};return u(e),e})(),o=await d(a),{maxPages:s}=t.options;return{pages:ve(e.pages,o,s,i),pageParams:ve(e.pageParams,r,s,i)}};if(i&&a.length){let e=i===`backward`,t=e?Te:we,n={pages:a,pageParams:o};s=await f(n,t(r,n),e)}else{let t=e??a.length;do{let e=c===0?o[0]===void 0?r.initialPageParam:o[0]:we(r,s);if(c>0&&e==null)break;s=await f(s,e),c++}while(c<t)}return s};t.fetchFn=t.options.persister?()=>t.options.persister?.(l,{client:t.client,queryKey:t.queryKey,meta:t.options.meta,signal:t.signal},n):l}}}function we(e,{pages:t,pageParams:n}){let r=t.length-1;return t.length>0?e.getNextPageParam(t[r],t,n[r],n):void 0}function Te(e,{pages:t,pageParams:n}){return t.length>0?e.getPreviousPageParam?.(t[0],t,n[0],n):void 0}var Ee=function(e){setTimeout(e,0)},et=function(){let e=[],t=0,n=e=>{e()},r=e=>{e()},i=Ee,a=r=>{t?e.push(r):i(()=>{n(r)})},o=()=>{let t=e;e=[],t.length&&i(()=>{r(()=>{t.forEach(e=>{n(e)})})})};return{batch:e=>{let n;t++;try{n=e()}finally{--t||o()}return n},batchCalls:e=>(...t)=>{a(()=>{e(...t)})},schedule:a,setNotifyFunction:e=>{n=e},setBatchNotifyFunction:e=>{r=e},setScheduler:e=>{i=e}}}(),tt=class{#e;destroy(){this.clearGcTimeout()}scheduleGc(){this.clearGcTimeout(),re(this.gcTime)&&(this.#e=E.setTimeout(()=>{this.optionalRemove()},this.gcTime))}updateGcTime(e){this.gcTime=Math.max(this.gcTime||0,e??(Ce()?1/0:3e5))}clearGcTimeout(){this.#e!==void 0&&(E.clearTimeout(this.#e),this.#e=void 0)}},nt=new class extends w{#e=!0;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e(!0),n=()=>e(!1);return window.addEventListener(`online`,t,!1),window.addEventListener(`offline`,n,!1),()=>{window.removeEventListener(`online`,t),window.removeEventListener(`offline`,n)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(this.setOnline.bind(this))}setOnline(e){this.#e!==e&&(this.#e=e,this.listeners.forEach(t=>{t(e)}))}isOnline(){return this.#e}};function rt(e){return Math.min(1e3*2**e,3e4)}function it(e){return(e??`online`)!==`online`||nt.isOnline()}var at=class extends Error{constructor(e){super(`CancelledError`),this.revert=e?.revert,this.silent=e?.silent}};function ot(e){let t=!1,n=0,r,i=`pending`,a,o,s=new Promise((e,t)=>{a=e,o=t});s.catch(D);let c=()=>i!==`pending`,l=t=>{if(!c()){let n=new at(t);h(n),e.onCancel?.(n)}},u=()=>{t=!0},d=()=>{t=!1},f=()=>ee.isFocused()&&(e.networkMode===`always`||nt.isOnline())&&e.canRun(),p=()=>it(e.networkMode)&&e.canRun(),m=e=>{c()||(r?.(),i=`resolved`,a(e))},h=e=>{c()||(r?.(),i=`rejected`,o(e))},g=t=>new Promise(n=>{r=e=>{(c()||t())&&n(e)},e.onPause?.()}).then(()=>{r=void 0,c()||e.onContinue?.()}),_=()=>{if(c())return;let r,i=n===0?e.initialPromise:void 0;try{r=i??e.fn()}catch(e){r=Promise.reject(e)}Promise.resolve(r).then(m).catch(r=>{if(c())return;let i=e.retry??(Ce()?0:3),a=e.retryDelay??rt,o=typeof a==`function`?a(n,r):a,s=i===!0||typeof i==`number`&&n<i||typeof i==`function`&&i(n,r);t||!s?h(r):(n++,e.onFail?.(n,r),function(e){return new Promise(t=>{E.setTimeout(t,e)})}(o).then(()=>c()||f()?void 0:g(f)).then(()=>{t?h(r):_()}))})};return{promise:s,status:()=>i,cancel:l,continue:()=>(r?.(),s),cancelRetry:u,continueRetry:d,canStart:p,start:()=>(p()?_():g(p).then(_),s)}}var st=class extends tt{#e;#t;#n;#r;#i;#a;#o;#s;#c;constructor(e){super(),this.#c=!1,this.#s=e.defaultOptions,this.setOptions(e.options),this.observers=[],this.#i=e.client,this.#r=this.#i.getQueryCache(),this.queryKey=e.queryKey,this.queryHash=e.queryHash,this.#t=ut(this.options),this.state=e.state??this.#t,this.scheduleGc()}get meta(){return this.options.meta}get queryType(){return this.#e}get promise(){return this.#a?.promise}setOptions(e){if(this.options={...this.#s,...e},e?._type&&(this.#e=e._type),this.updateGcTime(this.options.gcTime),this.state&&this.state.data===void 0){let e=ut(this.options);e.data!==void 0&&(this.setState(lt(e.data,e.dataUpdatedAt)),this.#t=e)}}optionalRemove(){!this.observers.length&&this.state.fetchStatus===`idle`&&this.#r.remove(this)}setData(e,t){let n=ge(this.state.data,e,this.options);return this.#u({data:n,type:`success`,dataUpdatedAt:t?.updatedAt,manual:t?.manual}),n}setState(e){this.#u({type:`setState`,state:e})}cancel(e){let t=this.#a?.promise;return this.#a?.cancel(e),t?t.then(D).catch(D):Promise.resolve()}destroy(){this.cancel({silent:!0}),super.destroy()}get resetState(){return this.#t}reset(){this.destroy(),this.setState(this.resetState)}isActive(){return this.observers.some(e=>O(e.options.enabled,this)!==!1)}isDisabled(){return this.getObserversCount()>0?!this.isActive():this.options.queryFn===k||!this.isFetched()}isFetched(){return this.state.dataUpdateCount+this.state.errorUpdateCount>0}isStatic(){return this.state.data!==void 0&&this.getObserversCount()>0&&this.observers.some(e=>O(e.options.staleTime,this)===`static`)}isStale(){return this.getObserversCount()>0?this.observers.some(e=>e.getCurrentResult().isStale):this.state.data===void 0||this.state.isInvalidated}isStaleByTime(e=0){return this.state.data===void 0?!0:e===`static`?!1:this.state.isInvalidated?!0:!ie(this.state.dataUpdatedAt,e)}onFocus(){this.observers.find(e=>e.shouldFetchOnWindowFocus())?.refetch({cancelRefetch:!1}),this.#a?.continue()}onOnline(){this.observers.find(e=>e.shouldFetchOnReconnect())?.refetch({cancelRefetch:!1}),this.#a?.continue()}addObserver(e){this.observers.includes(e)||(this.observers.push(e),this.clearGcTimeout(),this.#r.notify({type:`observerAdded`,query:this,observer:e}))}removeObserver(e){let t=this.observers.indexOf(e);t!==-1&&(this.observers.splice(t,1),this.observers.length||(this.#a&&(this.#c||this.state.fetchStatus===`paused`&&this.state.status===`pending`?this.#a.cancel({revert:!0}):this.#a.cancelRetry()),this.#l()),this.#r.notify({type:`observerRemoved`,query:this,observer:e}))}getObserversCount(){return this.observers.length}invalidate(){this.state.isInvalidated||this.#u({type:`invalidate`})}async fetch(e,t){if(this.state.fetchStatus!==`idle`&&this.#a?.status()!==`rejected`){if(this.state.data!==void 0&&t?.cancelRefetch)this.cancel({silent:!0});else if(this.#a&&this.#o)return this.#a.continueRetry(),this.#o}if(e&&this.setOptions(e),!this.options.queryFn){let e=this.observers.find(e=>e.options.queryFn);e&&this.setOptions(e.options)}let n=new AbortController,r=e=>{Object.defineProperties(e,{[be]:{value:n.signal,enumerable:!0},signal:{enumerable:!0,get:()=>(this.#c=!0,n.signal)}})},i=()=>{let e=A(this.options,t),n=(()=>{let e={client:this.#i,queryKey:this.queryKey,meta:this.meta};return r(e),e})();return this.#c=!1,this.options.persister?this.options.persister(e,n,this):e(n)},a=(()=>{let e={fetchOptions:t,options:this.options,queryKey:this.queryKey,client:this.#i,state:this.state,fetchFn:i};return r(e),e})();(this.#e===`infinite`?j(this.options.pages):this.options.behavior)?.onFetch(a,this),this.#n=this.state,(this.state.fetchStatus===`idle`||this.state.fetchMeta!==a.fetchOptions?.meta)&&this.#u({type:`fetch`,meta:a.fetchOptions?.meta});let o=this.#a=ot({initialPromise:t?.initialPromise,fn:a.fetchFn,onCancel:e=>{e instanceof at&&e.revert&&this.setState({...this.#n,fetchStatus:`idle`}),n.abort()},onFail:(e,t)=>{this.#u({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#u({type:`pause`})},onContinue:()=>{this.#u({type:`continue`})},retry:a.options.retry,retryDelay:a.options.retryDelay,networkMode:a.options.networkMode,canRun:()=>!0}),s=(async()=>{try{let e=await o.promise;if(e===void 0)throw Error(`${this.queryHash} data is undefined`);return this.setData(e),this.#r.config.onSuccess?.(e,this),this.#r.config.onSettled?.(e,this.state.error,this),e}catch(e){if(e instanceof at){if(e.silent){if(this.#a!==o&&this.#o)return this.#o;throw e}if(e.revert){if(this.state.data===void 0)throw e;return this.state.data}}throw this.#u({type:`error`,error:e}),this.#r.config.onError?.(e,this),this.#r.config.onSettled?.(this.state.data,e,this),e}finally{this.#a===o&&(this.#a=void 0,this.#o=void 0),this.#l()}})();return this.#o=s,o.start(),s}#l(){this.#r.get(this.queryHash)===this&&this.scheduleGc()}#u(e){let t=t=>{switch(e.type){case`failed`:return{...t,fetchFailureCount:e.failureCount,fetchFailureReason:e.error};case`pause`:return{...t,fetchStatus:`paused`};case`continue`:return{...t,fetchStatus:`fetching`};case`fetch`:return{...t,...ct(t.data,this.options),fetchMeta:e.meta??null};case`success`:{let n={...t,...lt(e.data,e.dataUpdatedAt),dataUpdateCount:t.dataUpdateCount+1,...!e.manual&&{fetchStatus:`idle`,fetchFailureCount:0,fetchFailureReason:null}};return this.#n=e.manual?n:void 0,n}case`error`:{let n=e.error;return{...t,error:n,errorUpdateCount:t.errorUpdateCount+1,errorUpdatedAt:Date.now(),fetchFailureCount:t.fetchFailureCount+1,fetchFailureReason:n,fetchStatus:`idle`,status:`error`,isInvalidated:!0}}case`invalidate`:return{...t,isInvalidated:!0};case`setState`:return{...t,...e.state}}};this.state=t(this.state),et.batch(()=>{this.observers.slice().forEach(e=>{e.onQueryUpdate()}),this.#r.notify({query:this,type:`updated`,action:e})})}};function ct(e,t){return{fetchFailureCount:0,fetchFailureReason:null,fetchStatus:it(t.networkMode)?`fetching`:`paused`,...e===void 0&&{error:null,status:`pending`}}}function lt(e,t){return{data:e,dataUpdatedAt:t??Date.now(),error:null,isInvalidated:!1,status:`success`}}function ut(e){let t=typeof e.initialData==`function`?e.initialData():e.initialData,n=t!==void 0,r=n?typeof e.initialDataUpdatedAt==`function`?e.initialDataUpdatedAt():e.initialDataUpdatedAt:0;return{data:t,dataUpdateCount:0,dataUpdatedAt:n?r??Date.now():0,error:null,errorUpdateCount:0,errorUpdatedAt:0,fetchFailureCount:0,fetchFailureReason:null,fetchMeta:null,isInvalidated:!1,status:n?`success`:`pending`,fetchStatus:`idle`}}var dt=class extends w{#e;#t=void 0;#n=void 0;#r=void 0;#i;#a;#o;#s;#c;#l;#u;#d;#f;#p=new Set;constructor(e,t){super(),this.options=t,this.#e=e,this.#a=null,this.bindMethods(),this.setOptions(t)}bindMethods(){this.refetch=this.refetch.bind(this)}onSubscribe(){this.listeners.size===1&&(this.#t.addObserver(this),ft(this.#t,this.options)?this.#m():this.updateResult(),this.#y())}onUnsubscribe(){this.hasListeners()||this.destroy()}shouldFetchOnReconnect(){return pt(this.#t,this.options,this.options.refetchOnReconnect)}shouldFetchOnWindowFocus(){return pt(this.#t,this.options,this.options.refetchOnWindowFocus)}destroy(){this.listeners=new Set,this.#b(),this.#x(),this.#t.removeObserver(this)}setOptions(e){let t=this.options,n=this.#t;if(this.options=this.#e.defaultQueryOptions(e),this.options.enabled!==void 0&&typeof this.options.enabled!=`boolean`&&typeof this.options.enabled!=`function`&&typeof O(this.options.enabled,this.#t)!=`boolean`)throw Error(`Expected enabled to be a boolean or a callback that returns a boolean`);this.#S(),this.#t.setOptions(this.options),t._defaulted&&!fe(this.options,t)&&this.#e.getQueryCache().notify({type:`observerOptionsUpdated`,query:this.#t,observer:this});let r=this.hasListeners();r&&mt(this.#t,n,this.options,t)&&this.#m(),this.updateResult(),r&&(this.#t!==n||O(this.options.enabled,this.#t)!==O(t.enabled,this.#t)||O(this.options.staleTime,this.#t)!==O(t.staleTime,this.#t))&&this.#g();let i=this.#_();r&&(this.#t!==n||O(this.options.enabled,this.#t)!==O(t.enabled,this.#t)||i!==this.#f)&&this.#v(i)}getOptimisticResult(e){let t=this.#e.getQueryCache().build(this.#e,e),n=this.createResult(t,e);return fe(this.getCurrentResult(),n)||(this.#r=n,this.#i=e),n}getCurrentResult(){return this.#r}trackResult(e,t){return new Proxy(e,{get:(e,n)=>(this.trackProp(n),t?.(n),Reflect.get(e,n))})}trackProp(e){this.#p.add(e)}getCurrentQuery(){return this.#t}refetch({...e}={}){return this.fetch({...e})}fetchOptimistic(e){let t=this.#e.defaultQueryOptions(e),n=this.#e.getQueryCache().build(this.#e,t),r=()=>{},i,a=new Promise(e=>{i=e,r=this.#e.getQueryCache().subscribe(i=>{i.type===`updated`&&i.query.queryHash===n.queryHash&&n.state.data!==void 0&&(r(),e(this.createResult(n,t)))})});return Promise.race([n.fetch(t).then(()=>{let e=this.createResult(n,t);return i?.(e),e}).finally(()=>{r()}),a])}fetch(e){return this.#m({...e,cancelRefetch:e.cancelRefetch??!0}).then(()=>(this.updateResult(),this.#r))}#m(e){this.#S();let t=this.#t.fetch(this.options,e);return e?.throwOnError||(t=t.catch(D)),t}#h(e){return!Ce()&&O(this.options.enabled,this.#t)!==!1&&re(e)}#g(){this.#b();let e=O(this.options.staleTime,this.#t);if(this.#r.isStale||!this.#h(e))return;let t=ie(this.#r.dataUpdatedAt,e)+1;this.#u=E.setTimeout(()=>{this.#r.isStale||this.updateResult()},t)}#_(){return O(this.options.refetchInterval,this.#t)??!1}#v(e){this.#x(),this.#f=e,this.#f!==0&&this.#h(this.#f)&&(this.#d=E.setInterval(()=>{(this.options.refetchIntervalInBackground||ee.isFocused())&&this.#m()},this.#f))}#y(){this.#g(),this.#v(this.#_())}#b(){this.#u!==void 0&&(E.clearTimeout(this.#u),this.#u=void 0)}#x(){this.#d!==void 0&&(E.clearInterval(this.#d),this.#d=void 0)}createResult(e,t){let n=this.#t,r=this.options,i=this.#r,a=this.#i,o=e===n?this.#n:e.state,{state:s}=e,c={...s},l=!1,u;if(t._optimisticResults){let i=this.hasListeners(),a=!i&&ft(e,t),o=i&&mt(e,n,t,r);(a||o)&&(c={...c,...ct(s.data,e.options)}),t._optimisticResults===`isRestoring`&&(c.fetchStatus=`idle`)}let{error:d,errorUpdatedAt:f,status:p}=c;u=c.data;let m=!1;if(t.placeholderData!==void 0&&u===void 0&&p===`pending`){let e,n=i?.isPlaceholderData&&t.placeholderData===a?.placeholderData;n?(e=i.data,m=!0):e=typeof t.placeholderData==`function`?t.placeholderData(this.#l?.state.data,this.#l):t.placeholderData,(n||e!==void 0)&&(p=`success`,u=ge(t.select&&!m?this.#s:i?.data,e,t),l=!0)}if(t.select&&u!==void 0&&!m){if(u===this.#s&&t.select===this.#o)u=this.#c;else try{this.#o=t.select,this.#s=u,u=t.select(u),u=ge(i?.data,u,t),this.#c=u,this.#a=null}catch(e){this.#a=e}}else u===void 0&&(this.#s=void 0,this.#a=null);this.#a&&(d=this.#a,u=this.#c,f=i?.error===d?i.errorUpdatedAt:Date.now(),p=`error`,l=!1);let h=c.fetchStatus===`fetching`,g=p===`pending`,_=p===`error`,v=g&&h,y=u!==void 0;return{status:p,fetchStatus:c.fetchStatus,isPending:g,isSuccess:p===`success`,isError:_,isInitialLoading:v,isLoading:v,data:u,dataUpdatedAt:c.dataUpdatedAt,error:d,errorUpdatedAt:f,failureCount:c.fetchFailureCount,failureReason:c.fetchFailureReason,errorUpdateCount:c.errorUpdateCount,isFetched:e.isFetched(),isFetchedAfterMount:c.dataUpdateCount>o.dataUpdateCount||c.errorUpdateCount>o.errorUpdateCount,isFetching:h,isRefetching:h&&!g,isLoadingError:_&&!y,isPaused:c.fetchStatus===`paused`,isPlaceholderData:l,isRefetchError:_&&y,isStale:ht(e,t),refetch:this.refetch,isEnabled:O(t.enabled,e)!==!1}}updateResult(){let e=this.#r,t=this.createResult(this.#t,this.options);if(this.#i=this.options,this.#t.state.data!==void 0&&(this.#l=this.#t),fe(t,e))return;this.#r=t;let n=(()=>{if(!e)return!0;let{notifyOnChangeProps:t}=this.options,n=typeof t==`function`?t():t;if(n===`all`||!n&&!this.#p.size||this.options.throwOnError&&this.#r.error!==e.error)return!0;for(let t of n??this.#p)if(this.#r[t]!==e[t])return!0;return!1})();et.batch(()=>{n&&this.listeners.forEach(e=>{e(this.#r)}),this.#e.getQueryCache().notify({query:this.#t,type:`observerResultsUpdated`})})}#S(){let e=this.#e.getQueryCache().build(this.#e,this.options);if(e===this.#t)return;let t=this.#t;this.#t=e,this.#n=e.state,this.hasListeners()&&(t?.removeObserver(this),e.addObserver(this))}onQueryUpdate(){this.updateResult(),this.hasListeners()&&this.#y()}};function ft(e,t){return function(e,t){return O(t.enabled,e)!==!1&&e.state.data===void 0&&(e.state.status!==`error`||O(t.retryOnMount,e)!==!1)}(e,t)||e.state.data!==void 0&&pt(e,t,t.refetchOnMount)}function pt(e,t,n){if(O(t.enabled,e)!==!1&&O(t.staleTime,e)!==`static`){let r=O(n,e);return r===`always`||r!==!1&&ht(e,t)}return!1}function mt(e,t,n,r){return(e!==t||O(r.enabled,e)===!1)&&(!n.suspense||e.state.status!==`error`)&&ht(e,n)}function ht(e,t){return O(t.enabled,e)!==!1&&e.isStaleByTime(O(t.staleTime,e))}var gt=class extends tt{#e;#t;#n;#r;constructor(e){super(),this.#e=e.client,this.mutationId=e.mutationId,this.#n=e.mutationCache,this.#t=[],this.state=e.state||_t(),this.setOptions(e.options),this.scheduleGc()}setOptions(e){this.options=e,this.updateGcTime(this.options.gcTime)}get meta(){return this.options.meta}addObserver(e){this.#t.includes(e)||(this.#t.push(e),this.clearGcTimeout(),this.#n.notify({type:`observerAdded`,mutation:this,observer:e}))}removeObserver(e){this.#t=this.#t.filter(t=>t!==e),this.#n.has(this)&&this.scheduleGc(),this.#n.notify({type:`observerRemoved`,mutation:this,observer:e})}optionalRemove(){this.#t.length||(this.state.status===`pending`?this.scheduleGc():this.#n.remove(this))}continue(){return this.#r?.continue()??(this.state.status===`pending`?this.execute(this.state.variables):Promise.resolve())}async execute(e){let t=()=>{this.#i({type:`continue`})},n={client:this.#e,meta:this.options.meta,mutationKey:this.options.mutationKey},r=this.#r=ot({fn:()=>this.options.mutationFn?this.options.mutationFn(e,n):Promise.reject(Error(`No mutationFn found`)),onFail:(e,t)=>{this.#i({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#i({type:`pause`})},onContinue:t,retry:this.options.retry??0,retryDelay:this.options.retryDelay,networkMode:this.options.networkMode,canRun:()=>this.#n.canRun(this)}),i=this.state.status===`pending`,a=!r.canStart();try{if(i)t();else{this.#i({type:`pending`,variables:e,isPaused:a}),this.#n.config.onMutate&&await this.#n.config.onMutate(e,this,n);let t=await this.options.onMutate?.(e,n);t!==this.state.context&&this.#i({type:`pending`,context:t,variables:e,isPaused:a})}this.state.isPaused&&r.canStart()&&t();let o=await r.start();return await this.#n.config.onSuccess?.(o,e,this.state.context,this,n),await this.options.onSuccess?.(o,e,this.state.context,n),await this.#n.config.onSettled?.(o,null,this.state.variables,this.state.context,this,n),await this.options.onSettled?.(o,null,e,this.state.context,n),this.#i({type:`success`,data:o}),o}catch(t){try{await this.#n.config.onError?.(t,e,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onError?.(t,e,this.state.context,n)}catch(e){Promise.reject(e)}try{await this.#n.config.onSettled?.(void 0,t,this.state.variables,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onSettled?.(void 0,t,e,this.state.context,n)}catch(e){Promise.reject(e)}throw this.#i({type:`error`,error:t}),t}finally{this.#r===r&&(this.#r=void 0),this.#n.runNext(this)}}#i(e){let t=t=>{switch(e.type){case`failed`:return{...t,failureCount:e.failureCount,failureReason:e.error};case`pause`:return{...t,isPaused:!0};case`continue`:return{...t,isPaused:!1};case`pending`:return{...t,context:e.context,data:void 0,failureCount:0,failureReason:null,error:null,isPaused:e.isPaused,status:`pending`,variables:e.variables,submittedAt:Date.now()};case`success`:return{...t,data:e.data,failureCount:0,failureReason:null,error:null,status:`success`,isPaused:!1};case`error`:return{...t,data:void 0,error:e.error,failureCount:t.failureCount+1,failureReason:e.error,isPaused:!1,status:`error`}}};this.state=t(this.state),et.batch(()=>{this.#t.forEach(t=>{t.onMutationUpdate(e)}),this.#n.notify({mutation:this,type:`updated`,action:e})})}};function _t(){return{context:void 0,data:void 0,error:null,failureCount:0,failureReason:null,isPaused:!1,status:`idle`,variables:void 0,submittedAt:0}}var vt=class extends w{#e;#t;#n;constructor(e={}){super(),this.config=e,this.#e=new Set,this.#t=new Map,this.#n=0}build(e,t,n){let r=new gt({client:e,mutationCache:this,mutationId:++this.#n,options:e.defaultMutationOptions(t),state:n});return this.add(r),r}add(e){this.#e.add(e);let t=yt(e);if(typeof t==`string`){let n=this.#t.get(t);n?n.push(e):this.#t.set(t,[e])}this.notify({type:`added`,mutation:e})}remove(e){if(this.#e.delete(e)){e.destroy();let t=yt(e);if(typeof t==`string`){let n=this.#t.get(t);if(n){if(n.length>1){let t=n.indexOf(e);t!==-1&&n.splice(t,1)}else n[0]===e&&this.#t.delete(t)}}}this.notify({type:`removed`,mutation:e})}has(e){return this.#e.has(e)}canRun(e){let t=yt(e);if(typeof t==`string`){let n=this.#t.get(t)?.find(e=>e.state.status===`pending`);return!n||n===e}return!0}runNext(e){let t=yt(e);return typeof t==`string`?(this.#t.get(t)?.find(t=>t!==e&&t.state.isPaused))?.continue()??Promise.resolve():Promise.resolve()}clear(){et.batch(()=>{let e=this.getAll();this.#e.clear(),this.#t.clear(),e.forEach(e=>e.destroy()),e.forEach(e=>{this.notify({type:`removed`,mutation:e})})})}getAll(){return Array.from(this.#e)}find(e){let t={exact:!0,...e};return this.getAll().find(e=>oe(t,e))}findAll(e={}){return this.getAll().filter(t=>oe(e,t))}notify(e){et.batch(()=>{this.listeners.forEach(t=>{t(e)})})}resumePausedMutations(){let e=this.getAll().filter(e=>e.state.isPaused);return et.batch(()=>Promise.all(e.map(e=>e.continue().catch(D))))}};function yt(e){return e.options.scope?.id}var bt=class extends w{#e;#t=void 0;#n;#r;constructor(e,t){super(),this.#e=e,this.setOptions(t),this.bindMethods(),this.#i()}bindMethods(){this.mutate=this.mutate.bind(this),this.reset=this.reset.bind(this)}setOptions(e){let t=this.options;this.options=this.#e.defaultMutationOptions(e),t&&!fe(this.options,t)&&this.#e.getMutationCache().notify({type:`observerOptionsUpdated`,mutation:this.#n,observer:this}),t?.mutationKey&&this.options.mutationKey&&ce(t.mutationKey)!==ce(this.options.mutationKey)?this.reset():this.#n?.state.status===`pending`&&this.#n.setOptions(this.options)}onSubscribe(){this.listeners.size===1&&this.#n&&(this.#n.addObserver(this),this.#i())}onUnsubscribe(){this.hasListeners()||this.#n?.removeObserver(this)}onMutationUpdate(e){this.#i(),this.#a(e)}getCurrentResult(){return this.#t}reset(){this.#n?.removeObserver(this),this.#n=void 0,this.#i(),this.#a()}mutate(e,t){return this.#r=t,this.#n?.removeObserver(this),this.#n=this.#e.getMutationCache().build(this.#e,this.options),this.#n.addObserver(this),this.#n.execute(e)}#i(){let e=this.#n?.state??_t();this.#t={...e,isPending:e.status===`pending`,isSuccess:e.status===`success`,isError:e.status===`error`,isIdle:e.status===`idle`,mutate:this.mutate,reset:this.reset}}#a(e){et.batch(()=>{let t=this.#r;if(t&&this.hasListeners()){let n=this.#t.variables,r=this.#t.context,i={client:this.#e,meta:this.options.meta,mutationKey:this.options.mutationKey};if(e?.type===`success`){try{t.onSuccess?.(e.data,n,r,i)}catch(e){Promise.reject(e)}try{t.onSettled?.(e.data,null,n,r,i)}catch(e){Promise.reject(e)}}else if(e?.type===`error`){try{t.onError?.(e.error,n,r,i)}catch(e){Promise.reject(e)}try{t.onSettled?.(void 0,e.error,n,r,i)}catch(e){Promise.reject(e)}}}this.listeners.forEach(e=>{e(this.#t)})})}};function xt(e,t){let n=new Set(t);return e.filter(e=>!n.has(e))}var St=class extends w{#e;#t;#n;#r;#i;#a;#o;#s;#c;#l=[];constructor(e,t,n){super(),this.#e=e,this.#r=n,this.#n=[],this.#i=[],this.#t=[],this.setQueries(t)}onSubscribe(){this.listeners.size===1&&this.#i.forEach(e=>this.#m(e))}onUnsubscribe(){this.listeners.size||this.destroy()}destroy(){this.listeners=new Set,this.#i.forEach(e=>{e.destroy()})}setQueries(e,t){this.#n=e,this.#r=t,et.batch(()=>{let e=this.#i,t=this.#p(this.#n);t.forEach(e=>e.observer.setOptions(e.defaultedQueryOptions));let n=t.map(e=>e.observer),r=n.map(e=>e.getCurrentResult()),i=e.length!==n.length,a=n.some((t,n)=>t!==e[n]),o=i||a,s=o?!0:r.some((e,t)=>{let n=this.#t[t];return!n||!fe(e,n)});(o||s)&&(o&&(this.#l=t,this.#i=n),this.#t=r,this.hasListeners()&&(o&&(xt(e,n).forEach(e=>{e.destroy()}),xt(n,e).forEach(e=>this.#m(e))),this.#g()))})}getCurrentResult(){return this.#t}getQueries(){return this.#i.map(e=>e.getCurrentQuery())}getObservers(){return this.#i}getOptimisticResult(e,t){let n=this.#p(e),r=n.map(e=>e.observer.getOptimisticResult(e.defaultedQueryOptions));n.length===this.#i.length&&n.some((e,t)=>e.observer.getCurrentResult()!==this.#t[t])&&n.every((e,t)=>e.observer===this.#i[t])&&(this.#t=n.map(e=>e.observer.getCurrentResult()));let i=n.map(e=>e.defaultedQueryOptions.queryHash);return[r,e=>this.#d(e??r,t,i),()=>this.#u(r,n)]}#u(e,t){let n=new Set;return t.map((r,i)=>{let a=e[i];return r.defaultedQueryOptions.notifyOnChangeProps?a:r.observer.trackResult(a,e=>{n.has(e)||(n.add(e),t.forEach(t=>{t.observer.trackProp(e)}))})})}#d(e,t,n){if(t){let r=this.#c,i=n!==void 0&&r!==void 0&&(r.length!==n.length||n.some((e,t)=>e!==r[t]));return(this.#t!==this.#s||i||t!==this.#o)&&(this.#o=t,this.#s=this.#t,n!==void 0&&(this.#c=n),this.#a=de(this.#a,t(e))),this.#a}return e}#f(){return!this.#r?.combine||this.#i.some((e,t)=>{let n=this.#t[t];return e.options.suspense&&n?.data===void 0||!!n?.isError&&!n.isFetching&&ye(e.options.throwOnError,[n.error,e.getCurrentQuery()])})}#p(e){let t=new Map;this.#i.forEach(e=>{let n=e.options.queryHash;if(!n)return;let r=t.get(n);r?r.push(e):t.set(n,[e])});let n=[];return e.forEach(e=>{let r=this.#e.defaultQueryOptions(e),i=t.get(r.queryHash)?.shift()??new dt(this.#e,r);n.push({defaultedQueryOptions:r,observer:i})}),n}#m(e){e.subscribe(t=>{this.#h(e,t)})}#h(e,t){let n=this.#i.indexOf(e);n!==-1&&(this.#t=this.#t.slice(),this.#t[n]=t,this.#g())}#g(){if(this.hasListeners()){let e=this.#f(),t=this.#a,n=e?t:this.#d(this.#u(this.#t,this.#l),this.#r?.combine,this.#l.map(e=>e.defaultedQueryOptions.queryHash));(e||t!==n)&&et.batch(()=>{this.listeners.forEach(e=>{e(this.#t)})})}}},Ct=class extends w{#e;constructor(e={}){super(),this.config=e,this.#e=new Map}build(e,t,n){let r=t.queryKey,i=t.queryHash??se(r,t),a=this.get(i);return a||(a=new st({client:e,queryKey:r,queryHash:i,options:e.defaultQueryOptions(t),state:n,defaultOptions:e.getQueryDefaults(r)}),this.add(a)),a}add(e){this.#e.has(e.queryHash)||(this.#e.set(e.queryHash,e),this.notify({type:`added`,query:e}))}remove(e){this.#e.get(e.queryHash)===e&&(e.destroy(),this.#e.delete(e.queryHash),this.notify({type:`removed`,query:e}))}clear(){et.batch(()=>{this.getAll().forEach(e=>{this.remove(e)})})}get(e){return this.#e.get(e)}getAll(){return[...this.#e.values()]}find(e){let t={exact:!0,...e};return this.getAll().find(e=>ae(t,e))}findAll(e={}){let t=this.getAll();return Object.keys(e).length>0?t.filter(t=>ae(e,t)):t}notify(e){et.batch(()=>{this.listeners.forEach(t=>{t(e)})})}onFocus(){et.batch(()=>{this.getAll().forEach(e=>{e.onFocus()})})}onOnline(){et.batch(()=>{this.getAll().forEach(e=>{e.onOnline()})})}},wt=class{#e;#t;#n;#r;#i;#a;#o;#s;constructor(e={}){this.#e=e.queryCache||new Ct,this.#t=e.mutationCache||new vt,this.#n=e.defaultOptions||{},this.#r=new Map,this.#i=new Map,this.#a=0}mount(){this.#a++,this.#a===1&&(this.#o=ee.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onFocus())}),this.#s=nt.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onOnline())}))}unmount(){this.#a--,this.#a===0&&(this.#o?.(),this.#o=void 0,this.#s?.(),this.#s=void 0)}isFetching(e){return this.#e.findAll({...e,fetchStatus:`fetching`}).length}isMutating(e){return this.#t.findAll({...e,status:`pending`}).length}getQueryData(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state.data}ensureQueryData(e){let t=this.defaultQueryOptions(e),n=this.#e.build(this,t),r=n.state.data;return r===void 0?this.fetchQuery(e):(e.revalidateIfStale&&n.isStaleByTime(O(t.staleTime,n))&&this.prefetchQuery(t),Promise.resolve(r))}getQueriesData(e){return this.#e.findAll(e).map(({queryKey:e,state:t})=>[e,t.data])}setQueryData(e,t,n){let r=this.defaultQueryOptions({queryKey:e}),i=ne(t,this.#e.get(r.queryHash)?.state.data);if(i!==void 0)return this.#e.build(this,r).setData(i,{...n,manual:!0})}setQueriesData(e,t,n){return et.batch(()=>this.#e.findAll(e).map(({queryKey:e})=>[e,this.setQueryData(e,t,n)]))}getQueryState(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state}removeQueries(e){let t=this.#e;et.batch(()=>{t.findAll(e).forEach(e=>{t.remove(e)})})}resetQueries(e,t){let n=this.#e;return et.batch(()=>{let r=n.findAll(e),i=new Set(r);return r.forEach(e=>{e.reset()}),this.refetchQueries({type:`active`,predicate:e=>i.has(e)},t)})}cancelQueries(e,t={}){let n={revert:!0,...t},r=et.batch(()=>this.#e.findAll(e).map(e=>e.cancel(n)));return Promise.all(r).then(D).catch(D)}invalidateQueries(e,t={}){return et.batch(()=>(this.#e.findAll(e).forEach(e=>{e.invalidate()}),e?.refetchType===`none`?Promise.resolve():this.refetchQueries({...e,type:e?.refetchType??e?.type??`active`},t)))}refetchQueries(e,t={}){let n={...t,cancelRefetch:t.cancelRefetch??!0},r=et.batch(()=>this.#e.findAll(e).filter(e=>!e.isDisabled()&&!e.isStatic()).map(e=>{let t=e.fetch(void 0,n),r=e.state.fetchStatus===`paused`;return(!n.throwOnError||r)&&(t=t.catch(D)),r?Promise.resolve():t}));return Promise.all(r).then(D)}async query(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t),r=n.isStaleByTime(O(t.staleTime,n))?await n.fetch(t):n.state.data,i=t.select;return i?i(r):r}fetchQuery(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t);return n.isStaleByTime(O(t.staleTime,n))?n.fetch(t):Promise.resolve(n.state.data)}prefetchQuery(e){return this.fetchQuery(e).then(D).catch(D)}infiniteQuery(e){return e._type=`infinite`,this.query(e)}fetchInfiniteQuery(e){return e._type=`infinite`,this.fetchQuery(e)}prefetchInfiniteQuery(e){return this.fetchInfiniteQuery(e).then(D).catch(D)}ensureInfiniteQueryData(e){return e._type=`infinite`,this.ensureQueryData(e)}resumePausedMutations(){return nt.isOnline()?this.#t.resumePausedMutations():Promise.resolve()}getQueryCache(){return this.#e}getMutationCache(){return this.#t}getDefaultOptions(){return this.#n}setDefaultOptions(e){this.#n=e}setQueryDefaults(e,t){this.#r.set(ce(e),{queryKey:e,defaultOptions:t})}getQueryDefaults(e){let t=[...this.#r.values()],n={};return t.forEach(t=>{le(e,t.queryKey)&&Object.assign(n,t.defaultOptions)}),n}setMutationDefaults(e,t){this.#i.set(ce(e),{mutationKey:e,defaultOptions:t})}getMutationDefaults(e){let t=[...this.#i.values()],n={};return t.forEach(t=>{le(e,t.mutationKey)&&Object.assign(n,t.defaultOptions)}),n}defaultQueryOptions(e){if(e._defaulted)return e;let t={...this.#n.queries,...this.getQueryDefaults(e.queryKey),...e,_defaulted:!0};return t.queryHash||=se(t.queryKey,t),t.refetchOnReconnect===void 0&&(t.refetchOnReconnect=t.networkMode!==`always`),t.throwOnError===void 0&&(t.throwOnError=!!t.suspense),!t.networkMode&&t.persister&&(t.networkMode=`offlineFirst`),t.queryFn===k&&(t.enabled=!1),t}defaultMutationOptions(e){return e?._defaulted?e:{...this.#n.mutations,...e?.mutationKey&&this.getMutationDefaults(e.mutationKey),...e,_defaulted:!0}}clear(){this.#e.clear(),this.#t.clear()}},Tt=(e,t,n)=>{let r=n?.state.status===`error`&&typeof e.throwOnError==`function`?ye(e.throwOnError,[n.state.error,n]):e.throwOnError;(e.suspense||r)&&(t.isReset()||(e.retryOnMount=!1))},Et=e=>{f.useEffect(()=>{e.clearReset()},[e])},en=({result:e,errorResetBoundary:t,throwOnError:n,query:r,suspense:i})=>e.isError&&!t.isReset()&&!e.isFetching&&r&&(i&&e.data===void 0||ye(n,[e.error,r])),tn=e=>{if(e.suspense){let t=1e3,n=e=>e===`static`?e:Math.max(e??t,t),r=e.staleTime;e.staleTime=typeof r==`function`?(...e)=>n(r(...e)):n(r),typeof e.gcTime==`number`&&(e.gcTime=Math.max(e.gcTime,t))}},nn=(e,t)=>e?.suspense&&t.isPending,rn=(e,t,n)=>t.fetchOptimistic(e).catch(()=>{n.clearReset()});function an({queries:e,...t},n){let r=b(n),i=h(),a=C(),o=t.subscribed!==!1,s=f.useMemo(()=>e.map(e=>{let t=r.defaultQueryOptions(e);return t._optimisticResults=i?`isRestoring`:o?`optimistic`:void 0,t}),[e,r,i,o]);s.forEach(e=>{tn(e);let t=r.getQueryCache().get(e.queryHash);Tt(e,a,t)}),Et(a);let[c]=f.useState(()=>new St(r,s,t)),[l,u,d]=c.getOptimisticResult(s,t.combine);f.useEffect(()=>{c.setQueries(s,t)},[s,t,c]);let p=!i&&o;f.useSyncExternalStore(f.useCallback(e=>p?c.subscribe(et.batchCalls(e)):D,[c,p]),()=>c.getCurrentResult(),()=>c.getCurrentResult());let m=l.some((e,t)=>nn(s[t],e))?l.flatMap((e,t)=>{let n=s[t];return n&&nn(n,e)?rn(n,new dt(r,n),a):[]}):[];if(m.length>0)throw Promise.all(m);let g=l.find((e,t)=>{let n=s[t];return n&&en({result:e,errorResetBoundary:a,throwOnError:n.throwOnError,query:r.getQueryCache().get(n.queryHash),suspense:n.suspense})});if(g)throw g.error;return u(d())}function on(e,t,n){let r=h(),i=C(),a=b(n),o=a.defaultQueryOptions(e),s=a.getQueryCache().get(o.queryHash),c=e.subscribed!==!1;o._optimisticResults=r?`isRestoring`:c?`optimistic`:void 0,tn(o),Tt(o,i,s),Et(i);let[l]=f.useState(()=>new t(a,o)),u=l.getOptimisticResult(o);f.useEffect(()=>{l.setOptions(o)},[o,l]);let d=!r&&c;if(f.useSyncExternalStore(f.useCallback(e=>{let t=d?l.subscribe(et.batchCalls(e)):D;return l.updateResult(),t},[l,d]),()=>l.getCurrentResult(),()=>l.getCurrentResult()),nn(o,u))throw rn(o,l,i);if(en({result:u,errorResetBoundary:i,throwOnError:o.throwOnError,query:s,suspense:o.suspense}))throw u.error;return o.notifyOnChangeProps?u:l.trackResult(u)}function sn(e,t){return on(e,dt,t)}function cn(e,t){let n=b(t),[r]=f.useState(()=>new bt(n,e));f.useEffect(()=>{r.setOptions(e)},[r,e]);let i=f.useSyncExternalStore(f.useCallback(e=>r.subscribe(et.batchCalls(e)),[r]),()=>r.getCurrentResult(),()=>r.getCurrentResult()),a=f.useCallback((...e)=>{r.mutate(e[0],e[1]).catch(D)},[r]);if(i.error&&ye(r.options.throwOnError,[i.error]))throw i.error;return{...i,mutate:a,mutateAsync:i.mutate}}var ln=e=>(e.match(/\d+[xX]\d+|[A-Z]?[a-z]+|[A-Z]|\d+/g)??[]).join(`-`).toLowerCase();function un(e,t,n=[]){if(t==null)throw Error(`[lucide]: iconNode is required when icon name is used`);return{name:ln(e),size:24,node:t,...n.length>0?{aliases:n}:{}}}var dn=e=>{let t=``,n=!1;for(let r of e)r===`-`||r===`_`||r<=` `?n=t.length>0:(t.length===0?t+=r.toLowerCase():t+=n?r.toUpperCase():r,n=!1);return t},fn=e=>{let t=dn(e);return t.charAt(0).toUpperCase()+t.slice(1)},pn=(...e)=>{let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of n.split(/\s+/))e&&t.add(e);return[...t].join(` `)},mn={xmlns:`http://www.w3.org/2000/svg`,width:24,height:24,viewBox:`0 0 24 24`,fill:`none`,stroke:`currentColor`,"stroke-width":2,"stroke-linecap":`round`,"stroke-linejoin":`round`};function hn(e){return e!=null}function gn(e,t={}){let n=t.attributeNames??{},r=e=>n[e]??e,i=e.size??e.width??mn.width,a=e.size??e.height??mn.height,o=e.aliases?.filter(e=>typeof e==`string`&&e.trim()!==``).map(e=>`lucide-${e}`)??[],s=[...e.name?[`lucide-${e.name}`]:[],...o],c=t.className?.split(` `).filter(Boolean)??[],l=t.includeDefaultClasses===!1?pn(...c):pn(`lucide`,...s,...c),u=t.strokeWidth??mn[`stroke-width`];if(t.absoluteStrokeWidth){let n=Number(u)*Number(e.size??e.width??mn.width)/Number(t.size??t.width??mn.width);Number.isFinite(n)&&(u=n)}return[`svg`,{...Object.entries(mn).reduce((e,[t,n])=>(e[r(t)]=n,e),{}),...`color`in t&&t.color&&{[r(`stroke`)]:t.color},...`size`in t&&hn(t.size)&&{[r(`width`)]:t.size,[r(`height`)]:t.size},...`width`in t&&hn(t.width)&&{[r(`width`)]:t.width},...`height`in t&&hn(t.height)&&{[r(`height`)]:t.height},[r(`stroke-width`)]:u,...l&&{[r(`class`)]:l},[r(`viewBox`)]:`0 0 ${i} ${a}`,...t.hasA11yProp===!1?{[r(`aria-hidden`)]:`true`}:{},...`attributes`in t&&t.attributes},e.node.map(e=>{let[n,i,a]=e,o=t.nonScalingStroke?{[r(`vector-effect`)]:`non-scaling-stroke`,...i}:i;return a?[n,o,a]:[n,o]})]}function _n(e,t={}){return gn(e,{...t,attributeNames:{...t.attributeNames,class:`className`,"stroke-width":`strokeWidth`,"stroke-linecap":`strokeLinecap`,"stroke-linejoin":`strokeLinejoin`,"vector-effect":`vectorEffect`}})}var vn=e=>{if(typeof e!=`object`||!e)return!1;for(let t in e)if(Object.prototype.hasOwnProperty.call(e,t)&&(t.startsWith(`aria-`)||t===`role`||t===`title`)&&e[t]!=null)return!0;return!1},yn=f.createContext({}),bn=()=>f.useContext(yn),xn=f.forwardRef(({color:e,size:t,width:n,height:r,strokeWidth:i,absoluteStrokeWidth:a,nonScalingStroke:o,className:s=``,children:c,iconNode:l=[],icon:u={node:l,aliases:[],size:24},...d},p)=>{let{size:m=24,strokeWidth:h=2,absoluteStrokeWidth:g=!1,nonScalingStroke:_=!1,color:v=`currentColor`,className:y=``}=bn()??{},b=vn(d),[x,S,C=[]]=_n(u,{color:e??v,width:n??t??m,height:r??t??m,strokeWidth:i??h,absoluteStrokeWidth:a??g,nonScalingStroke:o??_,className:pn(y,s),hasA11yProp:b,attributes:d});return f.createElement(x,{ref:p,...S},[...C.map(([e,t])=>f.createElement(e,t)),...Array.isArray(c)?c:[c]])});function M(e,t=[],n=[]){let r=typeof e==`string`?un(e,t,n):e,i=f.forwardRef(({className:e,...t},n)=>f.createElement(xn,{ref:n,icon:r,className:e,...t}));return r.name&&(i.displayName=fn(r.name)),i}var Sn={name:`alarm-clock`,size:24,node:[[`circle`,{cx:`12`,cy:`13`,r:`8`,key:`3y4lt7`}],[`path`,{d:`M12 9v4l2 2`,key:`1c63tq`}],[`path`,{d:`M5 3 2 6`,key:`18tl5t`}],[`path`,{d:`m22 6-3-3`,key:`1opdir`}],[`path`,{d:`M6.38 18.7 4 21`,key:`17xu3x`}],[`path`,{d:`M17.64 18.67 20 21`,key:`kv2oe2`}]]};Sn.node;var Cn=M(Sn),wn={name:`app-window`,size:24,node:[[`rect`,{x:`2`,y:`4`,width:`20`,height:`16`,rx:`2`,key:`izxlao`}],[`path`,{d:`M14 4v4`,key:`o72zus`}],[`path`,{d:`M18 4v4`,key:`3b56o8`}],[`path`,{d:`M2 8h20`,key:`d11cs7`}]]};wn.node;var Tn=M(wn),En={name:`boxes`,size:24,node:[[`path`,{d:`M2.97 12.92A2 2 0 0 0 2 14.63v3.24a2 2 0 0 0 .97 1.71l3 1.8a2 2 0 0 0 2.06 0L12 19v-5.5l-5-3z`,key:`1qlbk4`}],[`path`,{d:`m7 16.5-4.74-2.85`,key:`1o9zyk`}],[`path`,{d:`m7 16.5 5-3`,key:`va8pkn`}],[`path`,{d:`M7 16.5v5.17`,key:`jnp8gn`}],[`path`,{d:`M12 13.5V19l3.97 2.38a2 2 0 0 0 2.06 0l3-1.8a2 2 0 0 0 .97-1.71v-3.24a2 2 0 0 0-.97-1.71L17 10.5z`,key:`5rf302`}],[`path`,{d:`m17 16.5-5-3`,key:`8arw3v`}],[`path`,{d:`m17 16.5 4.74-2.85`,key:`8rfmw`}],[`path`,{d:`M17 16.5v5.17`,key:`k6z78m`}],[`path`,{d:`M7.97 4.42A2 2 0 0 0 7 6.13v4.37l5 3 5-3V6.13a2 2 0 0 0-.97-1.71l-3-1.8a2 2 0 0 0-2.06 0z`,key:`l0qva1`}],[`path`,{d:`M12 8 7.26 5.15`,key:`1vbdud`}],[`path`,{d:`m12 8 4.74-2.85`,key:`3rx089`}],[`path`,{d:`M12 13.5V8`,key:`1io7kd`}]]};En.node;var er=M(En),tr={name:`braces`,size:24,node:[[`path`,{d:`M8 3H7a2 2 0 0 0-2 2v5a2 2 0 0 1-2 2 2 2 0 0 1 2 2v5c0 1.1.9 2 2 2h1`,key:`ezmyqa`}],[`path`,{d:`M16 21h1a2 2 0 0 0 2-2v-5c0-1.1.9-2 2-2a2 2 0 0 1-2-2V5a2 2 0 0 0-2-2h-1`,key:`e1hn23`}]],aliases:[`curly-braces`]};tr.node;var nr=M(tr),rr={name:`chart-column`,size:24,node:[[`path`,{d:`M3 3v16a2 2 0 0 0 2 2h16`,key:`c24i48`}],[`path`,{d:`M18 17V9`,key:`2bz60n`}],[`path`,{d:`M13 17V5`,key:`1frdt8`}],[`path`,{d:`M8 17v-3`,key:`17ska0`}]],aliases:[`bar-chart-3`]};rr.node;var ir=M(rr),ar={name:`check`,size:24,node:[[`path`,{d:`M20 6 9 17l-5-5`,key:`1gmf2c`}]]};ar.node;var or=M(ar),sr={name:`chevron-down`,size:24,node:[[`path`,{d:`m6 9 6 6 6-6`,key:`qrunsl`}]]};sr.node;var cr=M(sr),lr={name:`chevron-right`,size:24,node:[[`path`,{d:`m9 18 6-6-6-6`,key:`mthhwq`}]]};lr.node;var ur=M(lr),dr={name:`circle-exclamation-point`,size:24,node:[[`circle`,{cx:`12`,cy:`12`,r:`10`,key:`1mglay`}],[`line`,{x1:`12`,x2:`12`,y1:`8`,y2:`12`,key:`1pkeuh`}],[`line`,{x1:`12`,x2:`12.01`,y1:`16`,y2:`16`,key:`4dfq90`}]],aliases:[`alert-circle`,`circle-alert`]};dr.node;var fr=M(dr),pr={name:`circle-user-round`,size:24,node:[[`path`,{d:`M17.925 20.056a6 6 0 0 0-11.851.001`,key:`z69sun`}],[`circle`,{cx:`12`,cy:`11`,r:`4`,key:`1gt34v`}],[`circle`,{cx:`12`,cy:`12`,r:`10`,key:`1mglay`}]],aliases:[`user-circle-2`]};pr.node;var mr=M(pr),hr={name:`clipboard-list`,size:24,node:[[`rect`,{width:`8`,height:`4`,x:`8`,y:`2`,rx:`1`,ry:`1`,key:`tgr4d6`}],[`path`,{d:`M16 4h2a2 2 0 0 1 2 2v14a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2V6a2 2 0 0 1 2-2h2`,key:`116196`}],[`path`,{d:`M12 11h4`,key:`1jrz19`}],[`path`,{d:`M12 16h4`,key:`n85exb`}],[`path`,{d:`M8 11h.01`,key:`1dfujw`}],[`path`,{d:`M8 16h.01`,key:`18s6g9`}]]};hr.node;var gr=M(hr),_r={name:`columns-2`,size:24,node:[[`rect`,{width:`18`,height:`18`,x:`3`,y:`3`,rx:`2`,key:`afitv7`}],[`path`,{d:`M12 3v18`,key:`108xh3`}]],aliases:[`columns`]};_r.node;var vr=M(_r),yr={name:`copy`,size:24,node:[[`rect`,{width:`14`,height:`14`,x:`8`,y:`8`,rx:`2`,ry:`2`,key:`17jyea`}],[`path`,{d:`M4 16c-1.1 0-2-.9-2-2V4c0-1.1.9-2 2-2h10c1.1 0 2 .9 2 2`,key:`zix9uf`}]]};yr.node;var br=M(yr),xr={name:`database`,size:24,node:[[`ellipse`,{cx:`12`,cy:`5`,rx:`9`,ry:`3`,key:`msslwz`}],[`path`,{d:`M3 5v14a9 3 0 0 0 18 0V5`,key:`aqi0yr`}],[`path`,{d:`M3 12a9 3 0 0 0 18 0`,key:`115u2b`}]]};xr.node;var N=M(xr),Sr={name:`ellipsis`,size:24,node:[[`circle`,{cx:`12`,cy:`12`,r:`1`,key:`41hilf`}],[`circle`,{cx:`19`,cy:`12`,r:`1`,key:`1wjl8i`}],[`circle`,{cx:`5`,cy:`12`,r:`1`,key:`1pcz8c`}]],aliases:[`more-horizontal`]};Sr.node;var Cr=M(Sr),wr={name:`external-link`,size:24,node:[[`path`,{d:`M15 3h6v6`,key:`1q9fwt`}],[`path`,{d:`M10 14 21 3`,key:`gplh6r`}],[`path`,{d:`M18 13v6a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2h6`,key:`a6xqqp`}]]};wr.node;var Tr=M(wr),Er={name:`file`,size:24,node:[[`path`,{d:`M6 22a2 2 0 0 1-2-2V4a2 2 0 0 1 2-2h8a2.4 2.4 0 0 1 1.704.706l3.588 3.588A2.4 2.4 0 0 1 20 8v12a2 2 0 0 1-2 2z`,key:`1oefj6`}],[`path`,{d:`M14 2v5a1 1 0 0 0 1 1h5`,key:`wfsgrz`}]]};Er.node;var ei=M(Er),ti={name:`flag`,size:24,node:[[`path`,{d:`M4 22V4a1 1 0 0 1 .4-.8A6 6 0 0 1 8 2c3 0 5 2 7.333 2q2 0 3.067-.8A1 1 0 0 1 20 4v10a1 1 0 0 1-.4.8A6 6 0 0 1 16 16c-3 0-5-2-8-2a6 6 0 0 0-4 1.528`,key:`1jaruq`}]]};ti.node;var ni=M(ti),ri={name:`folder-tree`,size:24,node:[[`path`,{d:`M20 10a1 1 0 0 0 1-1V6a1 1 0 0 0-1-1h-2.5a1 1 0 0 1-.8-.4l-.9-1.2A1 1 0 0 0 15 3h-2a1 1 0 0 0-1 1v5a1 1 0 0 0 1 1Z`,key:`hod4my`}],[`path`,{d:`M20 21a1 1 0 0 0 1-1v-3a1 1 0 0 0-1-1h-2.9a1 1 0 0 1-.88-.55l-.42-.85a1 1 0 0 0-.92-.6H13a1 1 0 0 0-1 1v5a1 1 0 0 0 1 1Z`,key:`w4yl2u`}],[`path`,{d:`M3 5a2 2 0 0 0 2 2h3`,key:`f2jnh7`}],[`path`,{d:`M3 3v13a2 2 0 0 0 2 2h3`,key:`k8epm1`}]]};ri.node;var ii=M(ri),ai={name:`folder-sync`,size:24,node:[[`path`,{d:`M9 20H4a2 2 0 0 1-2-2V5a2 2 0 0 1 2-2h3.9a2 2 0 0 1 1.69.9l.81 1.2a2 2 0 0 0 1.67.9H20a2 2 0 0 1 2 2v.5`,key:`1dkoa9`}],[`path`,{d:`M12 10v4h4`,key:`1czhmt`}],[`path`,{d:`m12 14 1.535-1.605a5 5 0 0 1 8 1.5`,key:`lvuxfi`}],[`path`,{d:`M22 22v-4h-4`,key:`1ewp4q`}],[`path`,{d:`m22 18-1.535 1.605a5 5 0 0 1-8-1.5`,key:`14ync0`}]]};ai.node;var oi=M(ai),si={name:`folder`,size:24,node:[[`path`,{d:`M20 20a2 2 0 0 0 2-2V8a2 2 0 0 0-2-2h-7.9a2 2 0 0 1-1.69-.9L9.6 3.9A2 2 0 0 0 7.93 3H4a2 2 0 0 0-2 2v13a2 2 0 0 0 2 2Z`,key:`1kt360`}]]};si.node;var ci=M(si),li={name:`keyboard`,size:24,node:[[`path`,{d:`M10 8h.01`,key:`1r9ogq`}],[`path`,{d:`M12 12h.01`,key:`1mp3jc`}],[`path`,{d:`M14 8h.01`,key:`1primd`}],[`path`,{d:`M16 12h.01`,key:`1l6xoz`}],[`path`,{d:`M18 8h.01`,key:`emo2bl`}],[`path`,{d:`M6 8h.01`,key:`x9i8wu`}],[`path`,{d:`M7 16h10`,key:`wp8him`}],[`path`,{d:`M8 12h.01`,key:`czm47f`}],[`rect`,{width:`20`,height:`16`,x:`2`,y:`4`,rx:`2`,key:`18n3k1`}]]};li.node;var ui=M(li),di={name:`layers`,size:24,node:[[`path`,{d:`M12.83 2.18a2 2 0 0 0-1.66 0L2.6 6.08a1 1 0 0 0 0 1.83l8.58 3.91a2 2 0 0 0 1.66 0l8.58-3.9a1 1 0 0 0 0-1.83z`,key:`zw3jo`}],[`path`,{d:`M2 12a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 12`,key:`1wduqc`}],[`path`,{d:`M2 17a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 17`,key:`kqbvx6`}]],aliases:[`layers-3`]};di.node;var fi=M(di),pi={name:`layout-dashboard`,size:24,node:[[`rect`,{width:`7`,height:`9`,x:`3`,y:`3`,rx:`1`,key:`10lvy0`}],[`rect`,{width:`7`,height:`5`,x:`14`,y:`3`,rx:`1`,key:`16une8`}],[`rect`,{width:`7`,height:`9`,x:`14`,y:`12`,rx:`1`,key:`1hutg5`}],[`rect`,{width:`7`,height:`5`,x:`3`,y:`16`,rx:`1`,key:`ldoo1y`}]]};pi.node;var mi=M(pi),hi={name:`loader-circle`,size:24,node:[[`path`,{d:`M21 12a9 9 0 1 1-6.219-8.56`,key:`13zald`}]],aliases:[`loader-2`]};hi.node;var gi=M(hi),_i={name:`lock`,size:24,node:[[`rect`,{width:`18`,height:`11`,x:`3`,y:`11`,rx:`2`,ry:`2`,key:`1w4ew1`}],[`path`,{d:`M7 11V7a5 5 0 0 1 10 0v4`,key:`fwvmzm`}]]};_i.node;var vi=M(_i),yi={name:`megaphone`,size:24,node:[[`path`,{d:`M11 6a13 13 0 0 0 8.4-2.8A1 1 0 0 1 21 4v12a1 1 0 0 1-1.6.8A13 13 0 0 0 11 14H5a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2z`,key:`q8bfy3`}],[`path`,{d:`M6 14a12 12 0 0 0 2.4 7.2 2 2 0 0 0 3.2-2.4A8 8 0 0 1 10 14`,key:`1853fq`}],[`path`,{d:`M8 6v8`,key:`15ugcq`}]]};yi.node;var bi=M(yi),xi={name:`octagon-exclamation-point`,size:24,node:[[`path`,{d:`M12 16h.01`,key:`1drbdi`}],[`path`,{d:`M12 8v4`,key:`1got3b`}],[`path`,{d:`M15.312 2a2 2 0 0 1 1.414.586l4.688 4.688A2 2 0 0 1 22 8.688v6.624a2 2 0 0 1-.586 1.414l-4.688 4.688a2 2 0 0 1-1.414.586H8.688a2 2 0 0 1-1.414-.586l-4.688-4.688A2 2 0 0 1 2 15.312V8.688a2 2 0 0 1 .586-1.414l4.688-4.688A2 2 0 0 1 8.688 2z`,key:`1fd625`}]],aliases:[`alert-octagon`,`octagon-alert`]};xi.node;var Si=M(xi),Ci={name:`pencil`,size:24,node:[[`path`,{d:`M21.174 6.812a1 1 0 0 0-3.986-3.987L3.842 16.174a2 2 0 0 0-.5.83l-1.321 4.352a.5.5 0 0 0 .623.622l4.353-1.32a2 2 0 0 0 .83-.497z`,key:`1a8usu`}],[`path`,{d:`m15 5 4 4`,key:`1mk7zo`}]]};Ci.node;var wi=M(Ci),Ti={name:`pin`,size:24,node:[[`path`,{d:`M12 17v5`,key:`bb1du9`}],[`path`,{d:`M9 10.76a2 2 0 0 1-1.11 1.79l-1.78.9A2 2 0 0 0 5 15.24V16a1 1 0 0 0 1 1h12a1 1 0 0 0 1-1v-.76a2 2 0 0 0-1.11-1.79l-1.78-.9A2 2 0 0 1 15 10.76V7a1 1 0 0 1 1-1 2 2 0 0 0 0-4H8a2 2 0 0 0 0 4 1 1 0 0 1 1 1z`,key:`1nkz8b`}]]};Ti.node;var Ei=M(Ti),ea={name:`radio-tower`,size:24,node:[[`path`,{d:`M4.9 16.1C1 12.2 1 5.8 4.9 1.9`,key:`s0qx1y`}],[`path`,{d:`M7.8 4.7a6.14 6.14 0 0 0-.8 7.5`,key:`1idnkw`}],[`circle`,{cx:`12`,cy:`9`,r:`2`,key:`1092wv`}],[`path`,{d:`M16.2 4.8c2 2 2.26 5.11.8 7.47`,key:`ojru2q`}],[`path`,{d:`M19.1 1.9a9.96 9.96 0 0 1 0 14.1`,key:`rhi7fg`}],[`path`,{d:`M9.5 18h5`,key:`mfy3pd`}],[`path`,{d:`m8 22 4-11 4 11`,key:`25yftu`}]]};ea.node;var ta=M(ea),na={name:`search`,size:24,node:[[`path`,{d:`m21 21-4.34-4.34`,key:`14j7rj`}],[`circle`,{cx:`11`,cy:`11`,r:`8`,key:`4ej97u`}]]};na.node;var ra=M(na),ia={name:`server-cog`,size:24,node:[[`path`,{d:`m10.852 14.772-.383.923`,key:`11vil6`}],[`path`,{d:`M13.148 14.772a3 3 0 1 0-2.296-5.544l-.383-.923`,key:`1v3clb`}],[`path`,{d:`m13.148 9.228.383-.923`,key:`t2zzyc`}],[`path`,{d:`m13.53 15.696-.382-.924a3 3 0 1 1-2.296-5.544`,key:`1bxfiv`}],[`path`,{d:`m14.772 10.852.923-.383`,key:`k9m8cz`}],[`path`,{d:`m14.772 13.148.923.383`,key:`1xvhww`}],[`path`,{d:`M4.5 10H4a2 2 0 0 1-2-2V4a2 2 0 0 1 2-2h16a2 2 0 0 1 2 2v4a2 2 0 0 1-2 2h-.5`,key:`tn8das`}],[`path`,{d:`M4.5 14H4a2 2 0 0 0-2 2v4a2 2 0 0 0 2 2h16a2 2 0 0 0 2-2v-4a2 2 0 0 0-2-2h-.5`,key:`1g2pve`}],[`path`,{d:`M6 18h.01`,key:`uhywen`}],[`path`,{d:`M6 6h.01`,key:`1utrut`}],[`path`,{d:`m9.228 10.852-.923-.383`,key:`1wtb30`}],[`path`,{d:`m9.228 13.148-.923.383`,key:`1a830x`}]]};ia.node;var aa=M(ia),oa={name:`settings`,size:24,node:[[`path`,{d:`M9.671 4.136a2.34 2.34 0 0 1 4.659 0 2.34 2.34 0 0 0 3.319 1.915 2.34 2.34 0 0 1 2.33 4.033 2.34 2.34 0 0 0 0 3.831 2.34 2.34 0 0 1-2.33 4.033 2.34 2.34 0 0 0-3.319 1.915 2.34 2.34 0 0 1-4.659 0 2.34 2.34 0 0 0-3.32-1.915 2.34 2.34 0 0 1-2.33-4.033 2.34 2.34 0 0 0 0-3.831A2.34 2.34 0 0 1 6.35 6.051a2.34 2.34 0 0 0 3.319-1.915`,key:`1i5ecw`}],[`circle`,{cx:`12`,cy:`12`,r:`3`,key:`1v7zrd`}]]};oa.node;var sa=M(oa),ca={name:`sigma`,size:24,node:[[`path`,{d:`M18 7V5a1 1 0 0 0-1-1H6.5a.5.5 0 0 0-.4.8l4.5 6a2 2 0 0 1 0 2.4l-4.5 6a.5.5 0 0 0 .4.8H17a1 1 0 0 0 1-1v-2`,key:`wuwx1p`}]]};ca.node;var la=M(ca),ua={name:`siren`,size:24,node:[[`path`,{d:`M7 18v-6a5 5 0 1 1 10 0v6`,key:`pcx96s`}],[`path`,{d:`M5 21a1 1 0 0 0 1 1h12a1 1 0 0 0 1-1v-1a2 2 0 0 0-2-2H7a2 2 0 0 0-2 2z`,key:`1b4s83`}],[`path`,{d:`M21 12h1`,key:`jtio3y`}],[`path`,{d:`M18.5 4.5 18 5`,key:`g5sp9y`}],[`path`,{d:`M2 12h1`,key:`1uaihz`}],[`path`,{d:`M12 2v1`,key:`11qlp1`}],[`path`,{d:`m4.929 4.929.707.707`,key:`1i51kw`}],[`path`,{d:`M12 12v6`,key:`3ahymv`}]]};ua.node;var da=M(ua),fa={name:`sun-moon`,size:24,node:[[`path`,{d:`M12 2v2`,key:`tus03m`}],[`path`,{d:`M14.837 16.385a6 6 0 1 1-7.223-7.222c.624-.147.97.66.715 1.248a4 4 0 0 0 5.26 5.259c.589-.255 1.396.09 1.248.715`,key:`xlf6rm`}],[`path`,{d:`M16 12a4 4 0 0 0-4-4`,key:`6vsxu`}],[`path`,{d:`m19 5-1.256 1.256`,key:`1yg6a6`}],[`path`,{d:`M20 12h2`,key:`1q8mjw`}]]};fa.node;var pa=M(fa),ma={name:`table-2`,size:24,node:[[`path`,{d:`M3 9h18`,key:`1pudct`}],[`path`,{d:`M9 3v18`,key:`fh3hqa`}],[`rect`,{x:`3`,y:`3`,width:`18`,height:`18`,rx:`2`,key:`h1oib`}]]};ma.node;var ha=M(ma),ga={name:`tag`,size:24,node:[[`path`,{d:`M12.586 2.586A2 2 0 0 0 11.172 2H4a2 2 0 0 0-2 2v7.172a2 2 0 0 0 .586 1.414l8.704 8.704a2.426 2.426 0 0 0 3.42 0l6.58-6.58a2.426 2.426 0 0 0 0-3.42z`,key:`vktsd0`}],[`circle`,{cx:`7.5`,cy:`7.5`,r:`.5`,fill:`currentColor`,key:`kqv944`}]]};ga.node;var _a=M(ga),va={name:`triangle-exclamation-point`,size:24,node:[[`path`,{d:`m21.73 18-8-14a2 2 0 0 0-3.48 0l-8 14A2 2 0 0 0 4 21h16a2 2 0 0 0 1.73-3`,key:`wmoenq`}],[`path`,{d:`M12 9v4`,key:`juzpu7`}],[`path`,{d:`M12 17h.01`,key:`p32p05`}]],aliases:[`alert-triangle`,`triangle-alert`]};va.node;var ya=M(va),ba={name:`view`,size:24,node:[[`path`,{d:`M21 17v2a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2v-2`,key:`mrq65r`}],[`path`,{d:`M21 7V5a2 2 0 0 0-2-2H5a2 2 0 0 0-2 2v2`,key:`be3xqs`}],[`circle`,{cx:`12`,cy:`12`,r:`1`,key:`41hilf`}],[`path`,{d:`M18.944 12.33a1 1 0 0 0 0-.66 7.5 7.5 0 0 0-13.888 0 1 1 0 0 0 0 .66 7.5 7.5 0 0 0 13.888 0`,key:`11ak4c`}]]};ba.node;var xa=M(ba),Sa={name:`warehouse`,size:24,node:[[`path`,{d:`M18 21V10a1 1 0 0 0-1-1H7a1 1 0 0 0-1 1v11`,key:`pb2vm6`}],[`path`,{d:`M22 19a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2V8a2 2 0 0 1 1.132-1.803l7.95-3.974a2 2 0 0 1 1.837 0l7.948 3.974A2 2 0 0 1 22 8z`,key:`doq5xv`}],[`path`,{d:`M6 13h12`,key:`yf64js`}],[`path`,{d:`M6 17h12`,key:`1jwigz`}]]};Sa.node;var Ca=M(Sa),wa={name:`workflow`,size:24,node:[[`rect`,{width:`8`,height:`8`,x:`3`,y:`3`,rx:`2`,key:`by2w9f`}],[`path`,{d:`M7 11v4a2 2 0 0 0 2 2h4`,key:`xkn7yn`}],[`rect`,{width:`8`,height:`8`,x:`13`,y:`13`,rx:`2`,key:`1cgmvn`}]]};wa.node;var Ta=M(wa),Ea={name:`zap`,size:24,node:[[`path`,{d:`M15.914 4a1.5 1.5 0 0 0-2.474-1.561l-9 9A1.5 1.5 0 0 0 5.5 14h4.002a.5.5 0 0 1 .471.666L8.086 20a1.5 1.5 0 0 0 2.475 1.56l9-9A1.5 1.5 0 0 0 18.5 10h-3.997a.5.5 0 0 1-.472-.667z`,key:`1ozidm`}]]};Ea.node;var eo=M(Ea),to=o((e=>{function t(e,t){var n=e.length;for(e.push(t);0<n;){var r=n-1>>>1,a=e[r];if(0<i(a,t))e[r]=t,e[n]=a,n=r;else break}}function n(e){return e.length===0?null:e[0]}function r(e){if(e.length===0)return null;var t=e[0],n=e.pop();if(n!==t){e[0]=n;for(var r=0,a=e.length,o=a>>>1;r<o;){var s=2*(r+1)-1,c=e[s],l=s+1,u=e[l];if(0>i(c,n))l<a&&0>i(u,c)?(e[r]=u,e[l]=n,r=l):(e[r]=c,e[s]=n,r=s);else if(l<a&&0>i(u,n))e[r]=u,e[l]=n,r=l;else break}}return t}function i(e,t){var n=e.sortIndex-t.sortIndex;return n===0?e.id-t.id:n}if(e.unstable_now=void 0,typeof performance==`object`&&typeof performance.now==`function`){var a=performance;e.unstable_now=function(){return a.now()}}else{var o=Date,s=o.now();e.unstable_now=function(){return o.now()-s}}var c=[],l=[],u=1,d=null,f=3,p=!1,m=!1,h=!1,g=!1,_=typeof setTimeout==`function`?setTimeout:null,v=typeof clearTimeout==`function`?clearTimeout:null,y=typeof setImmediate<`u`?setImmediate:null;function b(e){for(var i=n(l);i!==null;){if(i.callback===null)r(l);else if(i.startTime<=e)r(l),i.sortIndex=i.expirationTime,t(c,i);else break;i=n(l)}}function x(e){if(h=!1,b(e),!m){if(n(c)!==null)m=!0,S||(S=!0,te());else{var t=n(l);t!==null&&re(x,t.startTime-e)}}}var S=!1,C=-1,w=5,ee=-1;function T(){return g?!0:!(e.unstable_now()-ee<w)}function E(){if(g=!1,S){var t=e.unstable_now();ee=t;var i=!0;try{e:{m=!1,h&&(h=!1,v(C),C=-1),p=!0;var a=f;try{t:{for(b(t),d=n(c);d!==null&&!(d.expirationTime>t&&T());){var o=d.callback;if(typeof o==`function`){d.callback=null,f=d.priorityLevel;var s=o(d.expirationTime<=t);if(t=e.unstable_now(),typeof s==`function`){d.callback=s,b(t),i=!0;break t}d===n(c)&&r(c),b(t)}else r(c);d=n(c)}if(d!==null)i=!0;else{var u=n(l);u!==null&&re(x,u.startTime-t),i=!1}}break e}finally{d=null,f=a,p=!1}i=void 0}}finally{i?te():S=!1}}}var te;if(typeof y==`function`)te=function(){y(E)};else if(typeof MessageChannel<`u`){var D=new MessageChannel,ne=D.port2;D.port1.onmessage=E,te=function(){ne.postMessage(null)}}else te=function(){_(E,0)};function re(t,n){C=_(function(){t(e.unstable_now())},n)}e.unstable_IdlePriority=5,e.unstable_ImmediatePriority=1,e.unstable_LowPriority=4,e.unstable_NormalPriority=3,e.unstable_Profiling=null,e.unstable_UserBlockingPriority=2,e.unstable_cancelCallback=function(e){e.callback=null},e.unstable_forceFrameRate=function(e){0>e||125<e?console.error(`forceFrameRate takes a positive int between 0 and 125, forcing frame rates higher than 125 fps is not supported`):w=0<e?Math.floor(1e3/e):5},e.unstable_getCurrentPriorityLevel=function(){return f},e.unstable_next=function(e){switch(f){case 1:case 2:case 3:var t=3;break;default:t=f}var n=f;f=t;try{return e()}finally{f=n}},e.unstable_requestPaint=function(){g=!0},e.unstable_runWithPriority=function(e,t){switch(e){case 1:case 2:case 3:case 4:case 5:break;default:e=3}var n=f;f=e;try{return t()}finally{f=n}},e.unstable_scheduleCallback=function(r,i,a){var o=e.unstable_now();switch(typeof a==`object`&&a?(a=a.delay,a=typeof a==`number`&&0<a?o+a:o):a=o,r){case 1:var s=-1;break;case 2:s=250;break;case 5:s=0x3fffffff;break;case 4:s=1e4;break;default:s=5e3}return s=a+s,r={id:u++,callback:i,priorityLevel:r,startTime:a,expirationTime:s,sortIndex:-1},a>o?(r.sortIndex=a,t(l,r),n(c)===null&&r===n(l)&&(h?(v(C),C=-1):h=!0,re(x,a-o))):(r.sortIndex=s,t(c,r),m||p||(m=!0,S||(S=!0,te()))),r},e.unstable_shouldYield=T,e.unstable_wrapCallback=function(e){var t=f;return function(){var n=f;f=t;try{return e.apply(this,arguments)}finally{f=n}}}})),no=o(((e,t)=>{t.exports=to()})),ro=o((e=>{var t=d();function n(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function r(){}var i={d:{f:r,r:function(){throw Error(n(522))},D:r,C:r,L:r,m:r,X:r,S:r,M:r},p:0,findDOMNode:null},a=Symbol.for(`react.portal`),o=Symbol.for(`react.recoverable`),s=Symbol.for(`react.optimistic_key`),c=t.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE;function l(e,t){if(e===`font`)return``;if(typeof t==`string`)return t===`use-credentials`?t:``}e.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=i,e.browser=function(e){return{$$typeof:o,_reason:e}},e.createPortal=function(e,t){var r=2<arguments.length&&arguments[2]!==void 0?arguments[2]:null;if(!t||t.nodeType!==1&&t.nodeType!==9&&t.nodeType!==11)throw Error(n(299));return function(e,t,n){var r=3<arguments.length&&arguments[3]!==void 0?arguments[3]:null;return{$$typeof:a,key:r==null?null:r===s?s:``+r,children:e,containerInfo:t,implementation:n}}(e,t,null,r)},e.flushSync=function(e){var t=c.T,n=i.p;try{if(c.T=null,i.p=2,e)return e()}finally{c.T=t,i.p=n,i.d.f()}},e.preconnect=function(e,t){typeof e==`string`&&(t?(t=t.crossOrigin,t=typeof t==`string`?t===`use-credentials`?t:``:void 0):t=null,i.d.C(e,t))},e.prefetchDNS=function(e){typeof e==`string`&&i.d.D(e)},e.preinit=function(e,t){if(typeof e==`string`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin),a=typeof t.integrity==`string`?t.integrity:void 0,o=typeof t.fetchPriority==`string`?t.fetchPriority:void 0;n===`style`?i.d.S(e,typeof t.precedence==`string`?t.precedence:void 0,{crossOrigin:r,integrity:a,fetchPriority:o}):n===`script`&&i.d.X(e,{crossOrigin:r,integrity:a,fetchPriority:o,nonce:typeof t.nonce==`string`?t.nonce:void 0})}},e.preinitModule=function(e,t){if(typeof e==`string`){if(typeof t==`object`&&t){if(t.as==null||t.as===`script`){var n=l(t.as,t.crossOrigin);i.d.M(e,{crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}}else t??i.d.M(e)}},e.preload=function(e,t){if(typeof e==`string`&&typeof t==`object`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin);i.d.L(e,n,{crossOrigin:r,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,type:typeof t.type==`string`?t.type:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0,referrerPolicy:typeof t.referrerPolicy==`string`?t.referrerPolicy:void 0,imageSrcSet:typeof t.imageSrcSet==`string`?t.imageSrcSet:void 0,imageSizes:typeof t.imageSizes==`string`?t.imageSizes:void 0,media:typeof t.media==`string`?t.media:void 0})}},e.preloadModule=function(e,t){if(typeof e==`string`){if(t){var n=l(t.as,t.crossOrigin);i.d.m(e,{as:typeof t.as==`string`&&t.as!==`script`?t.as:void 0,crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}else i.d.m(e)}},e.requestFormReset=function(e){i.d.r(e)},e.unstable_batchedUpdates=function(e,t){return e(t)},e.useFormState=function(e,t,n){return c.H.useFormState(e,t,n)},e.useFormStatus=function(){return c.H.useHostTransitionStatus()},e.version=`19.3.1`})),io=o(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=ro()})),ao=o((e=>{var t=no(),n=d(),r=io();function i(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function a(e){for(var t=e,n=t;n&&!n.alternate;)(t=n).flags&4098&&(e=t.return),n=t.return;for(;t.return;)t=t.return;return t.tag===3?e:null}function o(e){if(e.tag===13){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function s(e){if(e.tag===31){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function c(e){if(a(e)!==e)throw Error(i(188))}function l(e){var t=e.alternate;if(!t){if((t=a(e))===null)throw Error(i(188));return t===e?e:null}for(var n=e,r=t;;){var o=n.return;if(o===null)break;var s=o.alternate;if(s===null){if((r=o.return)!==null){n=r;continue}break}if(o.child===s.child){for(s=o.child;s;){if(s===n)return c(o),e;if(s===r)return c(o),t;s=s.sibling}throw Error(i(188))}if(n.return!==r.return)n=o,r=s;else{for(var l=!1,u=o.child;u;){if(u===n){l=!0,n=o,r=s;break}if(u===r){l=!0,r=o,n=s;break}u=u.sibling}if(!l){for(u=s.child;u;){if(u===n){l=!0,n=s,r=o;break}if(u===r){l=!0,r=s,n=o;break}u=u.sibling}if(!l)throw Error(i(189))}}if(n.alternate!==r)throw Error(i(190))}if(n.tag!==3)throw Error(i(188));return n.stateNode.current===n?e:t}function u(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e;for(e=e.child;e!==null;){if((t=u(e))!==null)return t;e=e.sibling}return null}function f(e,t,n,r,i,a){for(;e!==null;){if((e.tag===5||e.tag===27||e.tag===6)&&n(e,r,i,a)||(e.tag!==22||e.memoizedState===null)&&(t||e.tag!==5&&e.tag!==27)&&f(e.child,t,n,r,i,a))return!0;e=e.sibling}return!1}function p(e){for(e=e.return;e!==null;){if(e.tag===3||e.tag===5||e.tag===27)return e;e=e.return}return null}function m(e){var t=!1;for(e=e.return;e!==null&&(e.tag===4&&(t=!0),e.tag!==3&&e.tag!==5&&e.tag!==27);)e=e.return;return t}function h(e){var t=[null,null],n=p(e);return n===null||g(t,e,n.child,{foundSelf:!1}),t}function g(e,t,n,r){for(;n!==null;){if(n===t)r.foundSelf=!0;else if(n.tag===5||n.tag===27||n.tag===6){if(r.foundSelf)return e[1]=n,!0;e[0]=n}else if((n.tag!==22||n.memoizedState===null)&&g(e,t,n.child,r))return!0;n=n.sibling}return!1}function _(e){switch(e.tag){case 5:case 27:case 6:return e.stateNode;case 3:return e.stateNode.containerInfo;default:throw Error(i(559))}}var v=null,y=null;function b(e,t,n){return e===n||e===t&&(v=e,!0)}function x(e,t,n){return e===n?(y=e,!1):e===t&&(y!==null&&(v=e),!0)}function S(e){if(e===null)return null;do e=e===null?null:e.return;while(e&&e.tag!==5&&e.tag!==27&&e.tag!==3);return e||null}function C(e,t,n){for(var r=0,i=e;i;i=n(i))r++;i=0;for(var a=t;a;a=n(a))i++;for(;0<r-i;)e=n(e),r--;for(;0<i-r;)t=n(t),i--;for(;r--;){if(e===t||t!==null&&e===t.alternate)return e;e=n(e),t=n(t)}return null}var w=Object.assign,ee=Symbol.for(`react.element`),T=Symbol.for(`react.transitional.element`),E=Symbol.for(`react.portal`),te=Symbol.for(`react.fragment`),D=Symbol.for(`react.strict_mode`),ne=Symbol.for(`react.profiler`),re=Symbol.for(`react.consumer`),ie=Symbol.for(`react.context`),O=Symbol.for(`react.forward_ref`),ae=Symbol.for(`react.suspense`),oe=Symbol.for(`react.suspense_list`),se=Symbol.for(`react.memo`),ce=Symbol.for(`react.lazy`),le=Symbol.for(`react.activity`),ue=Symbol.for(`react.legacy_hidden`),de=Symbol.for(`react.memo_cache_sentinel`),fe=Symbol.for(`react.view_transition`),pe=Symbol.for(`react.recoverable`),me=Symbol.iterator;function he(e){return typeof e!=`object`||!e?null:typeof(e=me&&e[me]||e[`@@iterator`])==`function`?e:null}var ge=Symbol.for(`react.client.reference`);function _e(e){if(e==null)return null;if(typeof e==`function`)return e.$$typeof===ge?null:e.displayName||e.name||null;if(typeof e==`string`)return e;switch(e){case te:return`Fragment`;case ne:return`Profiler`;case D:return`StrictMode`;case ae:return`Suspense`;case oe:return`SuspenseList`;case le:return`Activity`;case fe:return`ViewTransition`}if(typeof e==`object`)switch(e.$$typeof){case E:return`Portal`;case ie:return e.displayName||`Context`;case re:return(e._context.displayName||`Context`)+`.Consumer`;case O:var t=e.render;return e=e.displayName,e||=(e=t.displayName||t.name||``)===``?`ForwardRef`:`ForwardRef(`+e+`)`;case se:return(t=e.displayName||null)===null?_e(e.type)||`Memo`:t;case ce:t=e._payload,e=e._init;try{return _e(e(t))}catch{}}return null}var ve=Array.isArray,k=n.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,A=r.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,ye={pending:!1,data:null,method:null,action:null},be=[],xe=-1;function Se(e){return{current:e}}function Ce(e){0>xe||(e.current=be[xe],be[xe]=null,xe--)}function j(e,t){xe++,be[xe]=e.current,e.current=t}var we=Se(null),Te=Se(null),Ee=Se(null),et=Se(null);function tt(e,t){switch(j(Ee,t),j(Te,e),j(we,null),t.nodeType){case 9:case 11:e=(e=t.documentElement)&&(e=e.namespaceURI)?ib(e):0;break;default:if(e=t.tagName,t=t.namespaceURI)t=ib(t),e=ab(t,e);else switch(e){case`svg`:e=1;break;case`math`:e=2;break;default:e=0}}Ce(we),j(we,e)}function nt(){Ce(we),Ce(Te),Ce(Ee)}function rt(e){var t=e.memoizedState;t!==null&&(_5._currentValue=t.memoizedState,j(et,e)),t=we.current;var n=ab(t,e.type);t!==n&&(j(Te,e),j(we,n))}function it(e){Te.current===e&&(Ce(we),Ce(Te)),et.current===e&&(Ce(et),_5._currentValue=ye)}var at,ot;function st(e){if(at===void 0)try{throw Error()}catch(e){var t=e.stack.trim().match(/\n( *(at )?)/);at=t&&t[1]||``,ot=-1<e.stack.indexOf(`
    at`)?` (<anonymous>)`:-1<e.stack.indexOf(`@`)?`@unknown:0:0`:``}return`
`+at+e+ot}var ct=!1;function lt(e,t){if(!e||ct)return``;ct=!0;var n=Error.prepareStackTrace;Error.prepareStackTrace=void 0;try{var r={DetermineComponentFrameRoot:function(){try{if(t){var n=function(){throw Error()};if(Object.defineProperty(n.prototype,"props",{set:function(){throw Error()}}),typeof Reflect==`object`&&Reflect.construct){try{Reflect.construct(n,[])}catch(e){var r=e}Reflect.construct(e,[],n)}else{try{n.call()}catch(e){r=e}n=!1;try{var i=Object.getOwnPropertyDescriptor(e.prototype,`props`);Object.defineProperty(e.prototype,"props",{configurable:!0,set:function(){throw Error()}}),n=!0,new e}finally{n&&(i===void 0?delete e.prototype.props:Object.defineProperty(e.prototype,"props",i))}}}else{try{throw Error()}catch(e){r=e}(n=e())&&typeof n.catch==`function`&&n.catch(function(){})}}catch(e){if(e&&r&&typeof e.stack==`string`)return[e.stack,r.stack]}return[null,null]}};r.DetermineComponentFrameRoot.displayName=`DetermineComponentFrameRoot`;var i=Object.getOwnPropertyDescriptor(r.DetermineComponentFrameRoot,`name`);i&&i.configurable&&Object.defineProperty(r.DetermineComponentFrameRoot,"name",{value:`DetermineComponentFrameRoot`});var a=r.DetermineComponentFrameRoot(),o=a[0],s=a[1];if(o&&s){var c=o.split(`
`),l=s.split(`
`);for(i=r=0;r<c.length&&!c[r].includes(`DetermineComponentFrameRoot`);)r++;for(;i<l.length&&!l[i].includes(`DetermineComponentFrameRoot`);)i++;if(r===c.length||i===l.length)for(r=c.length-1,i=l.length-1;1<=r&&0<=i&&c[r]!==l[i];)i--;for(;1<=r&&0<=i;r--,i--)if(c[r]!==l[i]){if(r!==1||i!==1)do if(r--,i--,0>i||c[r]!==l[i]){var u=`
`+c[r].replace(` at new `,` at `);return e.displayName&&u.includes(`<anonymous>`)&&(u=u.replace(`<anonymous>`,e.displayName)),u}while(1<=r&&0<=i);break}}}finally{ct=!1,Error.prepareStackTrace=n}return(n=e?e.displayName||e.name:``)?st(n):``}function ut(e,t){switch(e.tag){case 26:case 27:case 5:return st(e.type);case 16:return st(`Lazy`);case 13:return e.child!==t&&t!==null?st(`Suspense Fallback`):st(`Suspense`);case 19:return st(`SuspenseList`);case 0:case 15:return lt(e.type,!1);case 11:return lt(e.type.render,!1);case 1:return lt(e.type,!0);case 31:return st(`Activity`);case 30:return st(`ViewTransition`);default:return``}}function dt(e){try{var t=``,n=null;do t+=ut(e,n),n=e,e=e.return;while(e);return t}catch(e){return`
Error generating stack: `+e.message+`
`+e.stack}}var ft=Object.prototype.hasOwnProperty,pt=t.unstable_scheduleCallback,mt=t.unstable_cancelCallback,ht=t.unstable_shouldYield,gt=t.unstable_requestPaint,_t=t.unstable_now,vt=t.unstable_getCurrentPriorityLevel,yt=t.unstable_ImmediatePriority,bt=t.unstable_UserBlockingPriority,xt=t.unstable_NormalPriority,St=t.unstable_LowPriority,Ct=t.unstable_IdlePriority,wt=t.log,Tt=t.unstable_setDisableYieldValue,Et=null,en=null;function tn(e){if(typeof wt==`function`&&Tt(e),en&&typeof en.setStrictMode==`function`)try{en.setStrictMode(Et,e)}catch{}}var nn=Math.clz32?Math.clz32:function(e){return(e>>>=0)==0?32:31-(rn(e)/an|0)|0},rn=Math.log,an=Math.LN2,on=256,sn=262144,cn=4194304;function ln(e){var t=e&42;if(t!==0)return t;switch(e&-e){case 1:return 1;case 2:return 2;case 4:return 4;case 8:return 8;case 16:return 16;case 32:return 32;case 64:return 64;case 128:return 128;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:return e&-e;case 262144:case 524288:case 1048576:case 2097152:return e&3932160;case 4194304:case 8388608:case 16777216:case 33554432:return e&62914560;case 67108864:return 67108864;case 0x8000000:return 0x8000000;case 268435456:return 268435456;case 536870912:return 536870912;case 0x40000000:return 0;default:return e}}function un(e,t,n){var r=e.pendingLanes;if(r===0)return 0;var i=0,a=e.suspendedLanes,o=e.pingedLanes;e=e.warmLanes;var s=r&0x7ffffff;return s===0?(s=r&~a)===0?o===0?n||(n=r&~e)!==0&&(i=ln(n)):i=ln(o):i=ln(s):(r=s&~a)===0?(o&=s)===0?n||(n=s&~e)!==0&&(i=ln(n)):i=ln(o):i=ln(r),i===0?0:t!==0&&t!==i&&(t&a)===0&&(a=i&-i,n=t&-t,a>=n||a===32&&n&4194048)?t:i}function dn(e,t){return(e.pendingLanes&~(e.suspendedLanes&~e.pingedLanes)&t)===0}function fn(e,t){t&8&&(t|=t&32);var n=e.entangledLanes;if(n!==0)for(e=e.entanglements,n&=t;0<n;){var r=31-nn(n),i=1<<r;t|=e[r],n&=~i}return t}function pn(e,t){switch(e){case 1:case 2:case 4:case 8:case 64:return t+250;case 16:case 32:case 128:case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:return t+5e3;default:return-1}}function mn(){var e=cn;return!((cn<<=1)&62914560)&&(cn=4194304),e}function hn(e){for(var t=[],n=0;31>n;n++)t.push(e);return t}function gn(e,t){e.pendingLanes|=t,t!==268435456&&(e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0)}function _n(e,t,n,r,i,a){var o=e.pendingLanes;e.pendingLanes=n,e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0,e.expiredLanes&=n,e.entangledLanes&=n,e.errorRecoveryDisabledLanes&=n,e.shellSuspendCounter=0;var s=e.entanglements,c=e.expirationTimes,l=e.hiddenUpdates;for(n=o&~n;0<n;){var u=31-nn(n),d=1<<u;s[u]=0,c[u]=-1;var f=l[u];if(f!==null)for(l[u]=null,u=0;u<f.length;u++){var p=f[u];p!==null&&(p.lane&=-536870913)}n&=~d}r!==0&&vn(e,r,0),a!==0&&i===0&&e.tag!==0&&(e.suspendedLanes|=a&~(o&~t))}function vn(e,t,n){e.pendingLanes|=t,e.suspendedLanes&=~t;var r=31-nn(t);e.entangledLanes|=t,e.entanglements[r]=e.entanglements[r]|0x40000000|n&261930}function yn(e,t){var n=e.entangledLanes|=t;for(e=e.entanglements;n;){var r=31-nn(n),i=1<<r;i&t|e[r]&t&&(e[r]|=t),n&=~i}}function bn(e,t){var n=t&-t;return((n=n&42?1:xn(n))&(e.suspendedLanes|t))===0?n:0}function xn(e){switch(e){case 2:e=1;break;case 8:e=4;break;case 32:e=16;break;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:case 4194304:case 8388608:case 16777216:case 33554432:e=128;break;case 268435456:e=0x8000000;break;default:e=0}return e}function M(e){return e&=-e,2<e?8<e?e&0x7ffffff?32:268435456:8:2}function Sn(){var e=A.p;return e===0?(e=window.event)===void 0?32:a7(e.type):e}function Cn(e,t){var n=A.p;try{return A.p=e,t()}finally{A.p=n}}var wn=Math.random().toString(36).slice(2),Tn=`__reactFiber$`+wn,En=`__reactProps$`+wn,er=`__reactContainer$`+wn,tr=`__reactEvents$`+wn,nr=`__reactListeners$`+wn,rr=`__reactHandles$`+wn,ir=`__reactResources$`+wn,ar=`__reactMarker$`+wn,or=`__reactLoad$`+wn;function sr(e){delete e[Tn],delete e[En],delete e[nr],delete e[rr]}function cr(e){var t;if(t=e[Tn])return t;for(var n=e.parentNode;n;){if(t=n[er]||n[Tn]){if(n=t.alternate,t.child!==null||n!==null&&n.child!==null)for(e=ax(e);e!==null;){if(n=e[Tn])return n;e=ax(e)}return t}e=n,n=e.parentNode}return null}function lr(e){if(e=e[Tn]||e[er]){var t=e.tag;if(t===5||t===6||t===13||t===31||t===26||t===27||t===3)return e}return null}function ur(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e.stateNode;throw Error(i(33))}function dr(e){var t=e[ir];return t||=e[ir]={hoistableStyles:new Map,hoistableScripts:new Map}}function fr(e){e[ar]=!0}function pr(e){e[or]=void 0}var mr=new Set,hr={};function gr(e,t){_r(e,t),_r(e+`Capture`,t)}function _r(e,t){for(hr[e]=t,e=0;e<t.length;e++)mr.add(t[e])}var vr=RegExp(`^[:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD][:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD\\-.0-9\\u00B7\\u0300-\\u036F\\u203F-\\u2040]*$`),yr={},br={};function xr(e){return ft.call(br,e)?!0:ft.call(yr,e)?!1:vr.test(e)?br[e]=!0:(yr[e]=!0,!1)}var N=!1;function Sr(){var e=N;return N=!1,e}function Cr(e,t,n){if(xr(t)){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:e.removeAttribute(t);return;case`boolean`:var r=t.toLowerCase().slice(0,5);if(r!==`data-`&&r!==`aria-`){e.removeAttribute(t);return}}e.setAttribute(t,n)}}}function wr(e,t,n){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(t);return}e.setAttribute(t,n)}}function Tr(e,t,n,r){if(r===null)e.removeAttribute(n);else{switch(typeof r){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(n);return}e.setAttributeNS(t,n,r)}}function Er(e){switch(typeof e){case`bigint`:case`boolean`:case`number`:case`string`:case`undefined`:case`object`:return e;default:return``}}function ei(e){var t=e.type;return(e=e.nodeName)&&e.toLowerCase()===`input`&&(t===`checkbox`||t===`radio`)}function ti(e,t,n){var r=Object.getOwnPropertyDescriptor(e.constructor.prototype,t);if(!e.hasOwnProperty(t)&&r!==void 0&&typeof r.get==`function`&&typeof r.set==`function`){var i=r.get,a=r.set;return Object.defineProperty(e,t,{configurable:!0,get:function(){return i.call(this)},set:function(e){n=``+e,a.call(this,e)}}),Object.defineProperty(e,t,{enumerable:r.enumerable}),{getValue:function(){return n},setValue:function(e){n=``+e},stopTracking:function(){e._valueTracker=null,delete e[t]}}}}function ni(e){if(!e._valueTracker){var t=ei(e)?`checked`:`value`;e._valueTracker=ti(e,t,``+e[t])}}function ri(e){if(!e)return!1;var t=e._valueTracker;if(!t)return!0;var n=t.getValue(),r=``;return e&&(r=ei(e)?e.checked?`true`:`false`:e.value),(e=r)!==n&&(t.setValue(e),!0)}var ii=/[\n"\\]/g;function ai(e){return e.replace(ii,function(e){return`\\`+e.charCodeAt(0).toString(16)+` `})}function oi(e,t,n,r,i,a,o,s){e.name=``,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`?e.type=o:e.removeAttribute(`type`),t==null?o!==`submit`&&o!==`reset`||e.removeAttribute(`value`):o===`number`?(t===0&&e.value===``||e.value!=t)&&(e.value=``+Er(t)):e.value!==``+Er(t)&&(e.value=``+Er(t)),t==null?n==null?r!=null&&e.removeAttribute(`value`):ci(e,Er(n)):o===`number`&&e.value==t?ci(e,Er(e.value)):ci(e,Er(t)),i==null&&a!=null&&(e.defaultChecked=!!a),i!=null&&(e.checked=i&&typeof i!=`function`&&typeof i!=`symbol`),s!=null&&typeof s!=`function`&&typeof s!=`symbol`&&typeof s!=`boolean`?e.name=``+Er(s):e.removeAttribute(`name`)}function si(e,t,n,r,i,a,o,s){if(a!=null&&typeof a!=`function`&&typeof a!=`symbol`&&typeof a!=`boolean`&&(e.type=a),t!=null||n!=null){if(!(a!==`submit`&&a!==`reset`||t!=null)){ni(e);return}n=n==null?``:``+Er(n),t=t==null?n:``+Er(t),s||t===e.value||(e.value=t),e.defaultValue=t}r??=i,r=typeof r!=`function`&&typeof r!=`symbol`&&!!r,e.checked=s?e.checked:!!r,e.defaultChecked=!!r,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`&&(e.name=o),ni(e)}function ci(e,t){e.defaultValue!==``+t&&(e.defaultValue=``+t)}function li(e,t,n,r){if(e=e.options,t){t={};for(var i=0;i<n.length;i++)t[`$`+n[i]]=!0;for(n=0;n<e.length;n++)i=t.hasOwnProperty(`$`+e[n].value),e[n].selected!==i&&(e[n].selected=i),i&&r&&(e[n].defaultSelected=!0)}else{for(n=``+Er(n),t=null,i=0;i<e.length;i++){if(e[i].value===n){e[i].selected=!0,r&&(e[i].defaultSelected=!0);return}t!==null||e[i].disabled||(t=e[i])}t!==null&&(t.selected=!0)}}function ui(e,t,n){t!=null&&((t=``+Er(t))!==e.value&&(e.value=t),n==null)?e.defaultValue!==t&&(e.defaultValue=t):e.defaultValue=n==null?``:``+Er(n)}function di(e,t,n,r){if(t==null){if(r!=null){if(n!=null)throw Error(i(92));if(ve(r)){if(1<r.length)throw Error(i(93));r=r[0]}n=r}t=n??=``}n=Er(t),e.defaultValue=n,(r=e.textContent)===n&&r!==``&&r!==null&&(e.value=r),ni(e)}function fi(e,t){if(t){var n=e.firstChild;if(n&&n===e.lastChild&&n.nodeType===3){n.nodeValue=t;return}}e.textContent=t}var pi=new Set(`animationIterationCount aspectRatio borderImageOutset borderImageSlice borderImageWidth boxFlex boxFlexGroup boxOrdinalGroup columnCount columns flex flexGrow flexPositive flexShrink flexNegative flexOrder gridArea gridRow gridRowEnd gridRowSpan gridRowStart gridColumn gridColumnEnd gridColumnSpan gridColumnStart fontWeight lineClamp lineHeight opacity order orphans scale tabSize widows zIndex zoom fillOpacity floodOpacity stopOpacity strokeDasharray strokeDashoffset strokeMiterlimit strokeOpacity strokeWidth MozAnimationIterationCount MozBoxFlex MozBoxFlexGroup MozLineClamp msAnimationIterationCount msFlex msZoom msFlexGrow msFlexNegative msFlexOrder msFlexPositive msFlexShrink msGridColumn msGridColumnSpan msGridRow msGridRowSpan WebkitAnimationIterationCount WebkitBoxFlex WebKitBoxFlexGroup WebkitBoxOrdinalGroup WebkitColumnCount WebkitColumns WebkitFlex WebkitFlexGrow WebkitFlexPositive WebkitFlexShrink WebkitLineClamp`.split(` `));function mi(e,t,n){var r=t.indexOf(`--`)===0;n==null||typeof n==`boolean`||n===``?r?e.setProperty(t,``):t===`float`?e.cssFloat=``:e[t]=``:r?e.setProperty(t,n):typeof n!=`number`||n===0||pi.has(t)?t===`float`?e.cssFloat=n:e[t]=(``+n).trim():e[t]=n+`px`}function hi(e,t,n){if(t!=null&&typeof t!=`object`)throw Error(i(62));if(e=e.style,n!=null){for(var r in n)!n.hasOwnProperty(r)||t!=null&&t.hasOwnProperty(r)||(r.indexOf(`--`)===0?e.setProperty(r,``):r===`float`?e.cssFloat=``:e[r]=``,N=!0);for(var a in t)r=t[a],t.hasOwnProperty(a)&&n[a]!==r&&(mi(e,a,r),N=!0)}else for(var o in t)t.hasOwnProperty(o)&&mi(e,o,t[o])}function gi(e){if(e.indexOf(`-`)===-1)return!1;switch(e){case`annotation-xml`:case`color-profile`:case`font-face`:case`font-face-src`:case`font-face-uri`:case`font-face-format`:case`font-face-name`:case`missing-glyph`:return!1;default:return!0}}var _i=new Map([[`acceptCharset`,`accept-charset`],[`htmlFor`,`for`],[`httpEquiv`,`http-equiv`],[`crossOrigin`,`crossorigin`],[`accentHeight`,`accent-height`],[`alignmentBaseline`,`alignment-baseline`],[`arabicForm`,`arabic-form`],[`baselineShift`,`baseline-shift`],[`capHeight`,`cap-height`],[`clipPath`,`clip-path`],[`clipRule`,`clip-rule`],[`colorInterpolation`,`color-interpolation`],[`colorInterpolationFilters`,`color-interpolation-filters`],[`colorProfile`,`color-profile`],[`colorRendering`,`color-rendering`],[`dominantBaseline`,`dominant-baseline`],[`enableBackground`,`enable-background`],[`fillOpacity`,`fill-opacity`],[`fillRule`,`fill-rule`],[`floodColor`,`flood-color`],[`floodOpacity`,`flood-opacity`],[`fontFamily`,`font-family`],[`fontSize`,`font-size`],[`fontSizeAdjust`,`font-size-adjust`],[`fontStretch`,`font-stretch`],[`fontStyle`,`font-style`],[`fontVariant`,`font-variant`],[`fontWeight`,`font-weight`],[`glyphName`,`glyph-name`],[`glyphOrientationHorizontal`,`glyph-orientation-horizontal`],[`glyphOrientationVertical`,`glyph-orientation-vertical`],[`horizAdvX`,`horiz-adv-x`],[`horizOriginX`,`horiz-origin-x`],[`imageRendering`,`image-rendering`],[`letterSpacing`,`letter-spacing`],[`lightingColor`,`lighting-color`],[`markerEnd`,`marker-end`],[`markerMid`,`marker-mid`],[`markerStart`,`marker-start`],[`maskType`,`mask-type`],[`overlinePosition`,`overline-position`],[`overlineThickness`,`overline-thickness`],[`paintOrder`,`paint-order`],[`panose-1`,`panose-1`],[`pointerEvents`,`pointer-events`],[`renderingIntent`,`rendering-intent`],[`shapeRendering`,`shape-rendering`],[`stopColor`,`stop-color`],[`stopOpacity`,`stop-opacity`],[`strikethroughPosition`,`strikethrough-position`],[`strikethroughThickness`,`strikethrough-thickness`],[`strokeDasharray`,`stroke-dasharray`],[`strokeDashoffset`,`stroke-dashoffset`],[`strokeLinecap`,`stroke-linecap`],[`strokeLinejoin`,`stroke-linejoin`],[`strokeMiterlimit`,`stroke-miterlimit`],[`strokeOpacity`,`stroke-opacity`],[`strokeWidth`,`stroke-width`],[`textAnchor`,`text-anchor`],[`textDecoration`,`text-decoration`],[`textRendering`,`text-rendering`],[`transformOrigin`,`transform-origin`],[`underlinePosition`,`underline-position`],[`underlineThickness`,`underline-thickness`],[`unicodeBidi`,`unicode-bidi`],[`unicodeRange`,`unicode-range`],[`unitsPerEm`,`units-per-em`],[`vAlphabetic`,`v-alphabetic`],[`vHanging`,`v-hanging`],[`vIdeographic`,`v-ideographic`],[`vMathematical`,`v-mathematical`],[`vectorEffect`,`vector-effect`],[`vertAdvY`,`vert-adv-y`],[`vertOriginX`,`vert-origin-x`],[`vertOriginY`,`vert-origin-y`],[`wordSpacing`,`word-spacing`],[`writingMode`,`writing-mode`],[`xmlnsXlink`,`xmlns:xlink`],[`xHeight`,`x-height`]]),vi=/^[\u0000-\u001F ]*j[\r\n\t]*a[\r\n\t]*v[\r\n\t]*a[\r\n\t]*s[\r\n\t]*c[\r\n\t]*r[\r\n\t]*i[\r\n\t]*p[\r\n\t]*t[\r\n\t]*:/i;function yi(e){return vi.test(``+e)?`javascript:throw new Error('React has blocked a javascript: URL as a security precaution.')`:e}function bi(){}var xi=null;function Si(e){return(e=e.target||e.srcElement||window).correspondingUseElement&&(e=e.correspondingUseElement),e.nodeType===3?e.parentNode:e}var Ci=null,wi=null;function Ti(e){var t=lr(e);if(t&&(e=t.stateNode)){var n=e[En]||null;switch(e=t.stateNode,t.type){case`input`:if(oi(e,n.value,n.defaultValue,n.defaultValue,n.checked,n.defaultChecked,n.type,n.name),t=n.name,n.type===`radio`&&t!=null){for(n=e;n.parentNode;)n=n.parentNode;for(n=n.querySelectorAll(`input[name="`+ai(``+t)+`"][type="radio"]`),t=0;t<n.length;t++){var r=n[t];if(r!==e&&r.form===e.form){var a=r[En]||null;if(!a)throw Error(i(90));oi(r,a.value,a.defaultValue,a.defaultValue,a.checked,a.defaultChecked,a.type,a.name)}}for(t=0;t<n.length;t++)(r=n[t]).form===e.form&&ri(r)}break;case`textarea`:ui(e,n.value,n.defaultValue);break;case`select`:(t=n.value)!=null&&li(e,!!n.multiple,t,!1)}}}var Ei=!1;function ea(e,t,n){if(Ei)return e(t,n);Ei=!0;try{return e(t)}finally{if(Ei=!1,(Ci!==null||wi!==null)&&(l4(),Ci&&(t=Ci,e=wi,wi=Ci=null,Ti(t),e)))for(t=0;t<e.length;t++)Ti(e[t])}}function ta(e,t){var n=e.stateNode;if(n===null)return null;var r=n[En]||null;if(r===null)return null;switch(n=r[t],t){case`onClick`:case`onClickCapture`:case`onDoubleClick`:case`onDoubleClickCapture`:case`onMouseDown`:case`onMouseDownCapture`:case`onMouseMove`:case`onMouseMoveCapture`:case`onMouseUp`:case`onMouseUpCapture`:case`onMouseEnter`:(r=!r.disabled)||(e=e.type,r=e!==`button`&&e!==`input`&&e!==`select`&&e!==`textarea`),e=!r;break;default:e=!1}if(e)return null;if(n&&typeof n!=`function`)throw Error(i(231,t,typeof n));return n}var na=typeof window<`u`&&window.document!==void 0&&window.document.createElement!==void 0,ra=!1;if(na)try{var ia={};Object.defineProperty(ia,"passive",{get:function(){ra=!0}}),window.addEventListener(`test`,ia,ia),window.removeEventListener(`test`,ia,ia)}catch{ra=!1}var aa=null,oa=null,sa=null;function ca(){if(sa)return sa;var e,t=oa,n=t.length,r,i=`value`in aa?aa.value:aa.textContent,a=i.length;for(e=0;e<n&&t[e]===i[e];e++);var o=n-e;for(r=1;r<=o&&t[n-r]===i[a-r];r++);return sa=i.slice(e,1<r?1-r:void 0)}function la(e){var t=e.keyCode;return`charCode`in e?(e=e.charCode)===0&&t===13&&(e=13):e=t,e===10&&(e=13),32<=e||e===13?e:0}function ua(){return!0}function da(){return!1}function fa(e){function t(t,n,r,i,a){for(var o in this._reactName=t,this._targetInst=r,this.type=n,this.nativeEvent=i,this.target=a,this.currentTarget=null,e)e.hasOwnProperty(o)&&(t=e[o],this[o]=t?t(i):i[o]);return this.isDefaultPrevented=(i.defaultPrevented==null?!1===i.returnValue:i.defaultPrevented)?ua:da,this.isPropagationStopped=da,this}return w(t.prototype,{preventDefault:function(){this.defaultPrevented=!0;var e=this.nativeEvent;e&&(e.preventDefault?e.preventDefault():typeof e.returnValue!=`unknown`&&(e.returnValue=!1),this.isDefaultPrevented=ua)},stopPropagation:function(){var e=this.nativeEvent;e&&(e.stopPropagation?e.stopPropagation():typeof e.cancelBubble!=`unknown`&&(e.cancelBubble=!0),this.isPropagationStopped=ua)},persist:function(){},isPersistent:ua}),t}var pa={eventPhase:0,bubbles:0,cancelable:0,timeStamp:function(e){return e.timeStamp||Date.now()},defaultPrevented:0,isTrusted:0},ma=fa(pa),ha=w({},pa,{view:0,detail:0}),ga=fa(ha),_a,va,ya,ba=w({},ha,{screenX:0,screenY:0,clientX:0,clientY:0,pageX:0,pageY:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,getModifierState:oo,button:0,buttons:0,relatedTarget:function(e){return e.relatedTarget===void 0?e.fromElement===e.srcElement?e.toElement:e.fromElement:e.relatedTarget},movementX:function(e){return`movementX`in e?e.movementX:(e!==ya&&(ya&&e.type===`mousemove`?(_a=e.screenX-ya.screenX,va=e.screenY-ya.screenY):va=_a=0,ya=e),_a)},movementY:function(e){return`movementY`in e?e.movementY:va}}),xa=fa(ba),Sa=fa(w({},ba,{dataTransfer:0})),Ca=fa(w({},ha,{relatedTarget:0})),wa=fa(w({},pa,{animationName:0,elapsedTime:0,pseudoElement:0})),Ta=fa(w({},pa,{clipboardData:function(e){return`clipboardData`in e?e.clipboardData:window.clipboardData}})),Ea=fa(w({},pa,{data:0})),eo={Esc:`Escape`,Spacebar:` `,Left:`ArrowLeft`,Up:`ArrowUp`,Right:`ArrowRight`,Down:`ArrowDown`,Del:`Delete`,Win:`OS`,Menu:`ContextMenu`,Apps:`ContextMenu`,Scroll:`ScrollLock`,MozPrintableKey:`Unidentified`},to={8:`Backspace`,9:`Tab`,12:`Clear`,13:`Enter`,16:`Shift`,17:`Control`,18:`Alt`,19:`Pause`,20:`CapsLock`,27:`Escape`,32:` `,33:`PageUp`,34:`PageDown`,35:`End`,36:`Home`,37:`ArrowLeft`,38:`ArrowUp`,39:`ArrowRight`,40:`ArrowDown`,45:`Insert`,46:`Delete`,112:`F1`,113:`F2`,114:`F3`,115:`F4`,116:`F5`,117:`F6`,118:`F7`,119:`F8`,120:`F9`,121:`F10`,122:`F11`,123:`F12`,144:`NumLock`,145:`ScrollLock`,224:`Meta`},ro={Alt:`altKey`,Control:`ctrlKey`,Meta:`metaKey`,Shift:`shiftKey`};function ao(e){var t=this.nativeEvent;return t.getModifierState?t.getModifierState(e):(e=ro[e])?!!t[e]:!1}function oo(){return ao}var so=fa(w({},ha,{key:function(e){if(e.key){var t=eo[e.key]||e.key;if(t!==`Unidentified`)return t}return e.type===`keypress`?(e=la(e))===13?`Enter`:String.fromCharCode(e):e.type===`keydown`||e.type===`keyup`?to[e.keyCode]||`Unidentified`:``},code:0,location:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,repeat:0,locale:0,getModifierState:oo,charCode:function(e){return e.type===`keypress`?la(e):0},keyCode:function(e){return e.type===`keydown`||e.type===`keyup`?e.keyCode:0},which:function(e){return e.type===`keypress`?la(e):e.type===`keydown`||e.type===`keyup`?e.keyCode:0}})),co=fa(w({},ba,{pointerId:0,width:0,height:0,pressure:0,tangentialPressure:0,tiltX:0,tiltY:0,twist:0,pointerType:0,isPrimary:0})),lo=fa(w({},pa,{submitter:0})),uo=fa(w({},ha,{touches:0,targetTouches:0,changedTouches:0,altKey:0,metaKey:0,ctrlKey:0,shiftKey:0,getModifierState:oo})),fo=fa(w({},pa,{propertyName:0,elapsedTime:0,pseudoElement:0})),po=fa(w({},ba,{deltaX:function(e){return`deltaX`in e?e.deltaX:`wheelDeltaX`in e?-e.wheelDeltaX:0},deltaY:function(e){return`deltaY`in e?e.deltaY:`wheelDeltaY`in e?-e.wheelDeltaY:`wheelDelta`in e?-e.wheelDelta:0},deltaZ:0,deltaMode:0})),mo=fa(w({},pa,{newState:0,oldState:0,source:0})),P=[9,13,27,32],ho=na&&`CompositionEvent`in window,go=null;na&&`documentMode`in document&&(go=document.documentMode);var _o=na&&`TextEvent`in window&&!go,vo=na&&(!ho||go&&8<go&&11>=go),yo=` `,bo=!1;function xo(e,t){switch(e){case`keyup`:return P.indexOf(t.keyCode)!==-1;case`keydown`:return t.keyCode!==229;case`keypress`:case`mousedown`:case`focusout`:return!0;default:return!1}}function So(e){return typeof(e=e.detail)==`object`&&`data`in e?e.data:null}var Co=!1;function wo(e,t){switch(e){case`compositionend`:return So(t);case`keypress`:return t.which===32?(bo=!0,yo):null;case`textInput`:return(e=t.data)===yo&&bo?null:e;default:return null}}function To(e,t){if(Co)return e===`compositionend`||!ho&&xo(e,t)?(e=ca(),sa=oa=aa=null,Co=!1,e):null;switch(e){case`paste`:return null;case`keypress`:if(!(t.ctrlKey||t.altKey||t.metaKey)||t.ctrlKey&&t.altKey){if(t.char&&1<t.char.length)return t.char;if(t.which)return String.fromCharCode(t.which)}return null;case`compositionend`:return vo&&t.locale!==`ko`?null:t.data;default:return null}}var Eo={color:!0,date:!0,datetime:!0,"datetime-local":!0,email:!0,month:!0,number:!0,password:!0,range:!0,search:!0,tel:!0,text:!0,time:!0,url:!0,week:!0};function es(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t===`input`?!!Eo[e.type]:t===`textarea`}function ts(e,t,n,r){Ci?wi?wi.push(r):wi=[r]:Ci=r,t=h6(t,`onChange`),0<t.length&&(n=new ma(`onChange`,`change`,null,n,r),e.push({event:n,listeners:t}))}var ns=null,rs=null;function is(e){c6(e,0)}function as(e){if(ri(ur(e)))return e}function F(e,t){if(e===`change`)return t}var os=!1;if(na){var ss;if(na){var cs=`oninput`in document;if(!cs){var ls=document.createElement(`div`);ls.setAttribute(`oninput`,`return;`),cs=typeof ls.oninput==`function`}ss=cs}else ss=!1;os=ss&&(!document.documentMode||9<document.documentMode)}function us(){ns&&(ns.detachEvent(`onpropertychange`,ds),rs=ns=null)}function ds(e){if(e.propertyName===`value`&&as(rs)){var t=[];ts(t,rs,e,Si(e)),ea(is,t)}}function fs(e,t,n){e===`focusin`?(us(),ns=t,rs=n,ns.attachEvent(`onpropertychange`,ds)):e===`focusout`&&us()}function ps(e){if(e===`selectionchange`||e===`keyup`||e===`keydown`)return as(rs)}function ms(e,t){if(e===`click`)return as(t)}function hs(e,t){if(e===`input`||e===`change`)return as(t)}var gs=typeof Object.is==`function`?Object.is:function(e,t){return e===t&&(e!==0||1/e==1/t)||e!==e&&t!==t};function _s(e,t){if(gs(e,t))return!0;if(typeof e!=`object`||!e||typeof t!=`object`||!t)return!1;var n=Object.keys(e),r=Object.keys(t);if(n.length!==r.length)return!1;for(r=0;r<n.length;r++){var i=n[r];if(!ft.call(t,i)||!gs(e[i],t[i]))return!1}return!0}function vs(e){if((e||=typeof document<`u`?document:void 0)===void 0)return null;try{return e.activeElement||e.body}catch{return e.body}}function ys(e){for(;e&&e.firstChild;)e=e.firstChild;return e}function bs(e,t){var n=ys(e);e=0;for(var r;n;){if(n.nodeType===3){if(r=e+n.textContent.length,e<=t&&r>=t)return{node:n,offset:t-e};e=r}e:{for(;n;){if(n.nextSibling){n=n.nextSibling;break e}n=n.parentNode}n=void 0}n=ys(n)}}function xs(e,t){return e&&t?e===t?!0:e&&e.nodeType===3?!1:t&&t.nodeType===3?xs(e,t.parentNode):`contains`in e?e.contains(t):e.compareDocumentPosition?!!(e.compareDocumentPosition(t)&16):!1:!1}function Ss(e){e=e!=null&&e.ownerDocument!=null&&e.ownerDocument.defaultView!=null?e.ownerDocument.defaultView:window;for(var t=vs(e.document);t instanceof e.HTMLIFrameElement;){try{var n=typeof t.contentWindow.location.href==`string`}catch{n=!1}if(n)e=t.contentWindow;else break;t=vs(e.document)}return t}function Cs(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t&&(t===`input`&&(e.type===`text`||e.type===`search`||e.type===`tel`||e.type===`url`||e.type===`password`)||t===`textarea`||e.contentEditable===`true`)}var ws=na&&`documentMode`in document&&11>=document.documentMode,Ts=null,Es=null,ec=null,tc=!1;function nc(e,t,n){var r=n.window===n?n.document:n.nodeType===9?n:n.ownerDocument;tc||Ts==null||Ts!==vs(r)||(r=Ts,`selectionStart`in r&&Cs(r)?r={start:r.selectionStart,end:r.selectionEnd}:(r=(r.ownerDocument&&r.ownerDocument.defaultView||window).getSelection(),r={anchorNode:r.anchorNode,anchorOffset:r.anchorOffset,focusNode:r.focusNode,focusOffset:r.focusOffset}),ec&&_s(ec,r)||(ec=r,r=h6(Es,`onSelect`),0<r.length&&(t=new ma(`onSelect`,`select`,null,t,n),e.push({event:t,listeners:r}),t.target=Ts)))}function rc(e,t){var n={};return n[e.toLowerCase()]=t.toLowerCase(),n[`Webkit`+e]=`webkit`+t,n[`Moz`+e]=`moz`+t,n}var ic={animationend:rc(`Animation`,`AnimationEnd`),animationiteration:rc(`Animation`,`AnimationIteration`),animationstart:rc(`Animation`,`AnimationStart`),transitionrun:rc(`Transition`,`TransitionRun`),transitionstart:rc(`Transition`,`TransitionStart`),transitioncancel:rc(`Transition`,`TransitionCancel`),transitionend:rc(`Transition`,`TransitionEnd`)},ac={},oc={};na&&(oc=document.createElement(`div`).style,`AnimationEvent`in window||(delete ic.animationend.animation,delete ic.animationiteration.animation,delete ic.animationstart.animation),`TransitionEvent`in window||delete ic.transitionend.transition);function sc(e){if(ac[e])return ac[e];if(!ic[e])return e;var t=ic[e],n;for(n in t)if(t.hasOwnProperty(n)&&n in oc)return ac[e]=t[n];return e}var cc=sc(`animationend`),lc=sc(`animationiteration`),uc=sc(`animationstart`),dc=sc(`transitionrun`),fc=sc(`transitionstart`),pc=sc(`transitioncancel`),mc=sc(`transitionend`),hc=new Map,gc=`abort auxClick beforeToggle cancel canPlay canPlayThrough click close contextMenu copy cut drag dragEnd dragEnter dragExit dragLeave dragOver dragStart drop durationChange emptied encrypted ended error fullscreenChange fullscreenError gotPointerCapture input invalid keyDown keyPress keyUp load loadedData loadedMetadata loadStart lostPointerCapture mouseDown mouseMove mouseOut mouseOver mouseUp paste pause play playing pointerCancel pointerDown pointerMove pointerOut pointerOver pointerUp progress rateChange reset resize seeked seeking stalled submit suspend timeUpdate touchCancel touchEnd touchStart volumeChange scroll toggle touchMove waiting wheel`.split(` `);gc.push(`scrollEnd`);function _c(e,t){hc.set(e,t),gr(t,[e])}var vc=0;function yc(e,t){if(e.name!=null&&e.name!==`auto`)return e.name;if(t.autoName!==null)return t.autoName;e=_2.identifierPrefix;var n=vc++;return e=`_`+e+`t_`+n.toString(32)+`_`,t.autoName=e}function bc(e){if(e==null||typeof e==`string`)return e;var t=null,n=T2;if(n!==null)for(var r=0;r<n.length;r++){var i=e[n[r]];if(i!=null){if(i===`none`)return`none`;t=t==null?i:t+(` `+i)}}return t??e.default}function xc(e,t){return e=bc(e),(t=bc(t))==null?e===`auto`?null:e:t===`auto`?null:t}var Sc=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)},Cc=[],wc=0,Tc=0;function Ec(){for(var e=wc,t=Tc=wc=0;t<e;){var n=Cc[t];Cc[t++]=null;var r=Cc[t];Cc[t++]=null;var i=Cc[t];Cc[t++]=null;var a=Cc[t];if(Cc[t++]=null,r!==null&&i!==null){var o=r.pending;o===null?i.next=i:(i.next=o.next,o.next=i),r.pending=i}a!==0&&rl(n,i,a)}}function el(e,t,n,r){Cc[wc++]=e,Cc[wc++]=t,Cc[wc++]=n,Cc[wc++]=r,Tc|=r,e.lanes|=r,(e=e.alternate)!==null&&(e.lanes|=r)}function tl(e,t,n,r){return el(e,t,n,r),il(e)}function nl(e,t){return el(e,null,null,t),il(e)}function rl(e,t,n){e.lanes|=n;var r=e.alternate;r!==null&&(r.lanes|=n);for(var i=!1,a=e.return;a!==null;)a.childLanes|=n,(r=a.alternate)!==null&&(r.childLanes|=n),a.tag===22&&((e=a.stateNode)===null||e._visibility&1||(i=!0)),e=a,a=a.return;return e.tag===3?(a=e.stateNode,i&&t!==null&&(i=31-nn(n),e=a.hiddenUpdates,(r=e[i])===null?e[i]=[t]:r.push(t),t.lane=n|536870912),a):null}function il(e){if(50<E2)throw E2=0,e4=null,Error(i(185));for(var t=e.return;t!==null;)e=t,t=e.return;return e.tag===3?e.stateNode:null}var al={};function ol(e,t,n,r){this.tag=e,this.key=n,this.sibling=this.child=this.return=this.stateNode=this.type=this.elementType=null,this.index=0,this.refCleanup=this.ref=null,this.pendingProps=t,this.dependencies=this.memoizedState=this.updateQueue=this.memoizedProps=null,this.mode=r,this.subtreeFlags=this.flags=0,this.deletions=null,this.childLanes=this.lanes=0,this.alternate=null}function sl(e,t,n,r){return new ol(e,t,n,r)}function cl(e){return!(!(e=e.prototype)||!e.isReactComponent)}function ll(e,t){var n=e.alternate;return n===null?(n=sl(e.tag,t,e.key,e.mode),n.elementType=e.elementType,n.type=e.type,n.stateNode=e.stateNode,n.alternate=e,e.alternate=n):(n.pendingProps=t,n.type=e.type,n.flags=0,n.subtreeFlags=0,n.deletions=null),n.flags=e.flags&0x47f00000,n.childLanes=e.childLanes,n.lanes=e.lanes,n.child=e.child,n.memoizedProps=e.memoizedProps,n.memoizedState=e.memoizedState,n.updateQueue=e.updateQueue,t=e.dependencies,n.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext},n.sibling=e.sibling,n.index=e.index,n.ref=e.ref,n.refCleanup=e.refCleanup,n}function ul(e,t){e.flags&=0x47f00002;var n=e.alternate;return n===null?(e.childLanes=0,e.lanes=t,e.child=null,e.subtreeFlags=0,e.memoizedProps=null,e.memoizedState=null,e.updateQueue=null,e.dependencies=null,e.stateNode=null):(e.childLanes=n.childLanes,e.lanes=n.lanes,e.child=n.child,e.subtreeFlags=0,e.deletions=null,e.memoizedProps=n.memoizedProps,e.memoizedState=n.memoizedState,e.updateQueue=n.updateQueue,e.type=n.type,t=n.dependencies,e.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext}),e}function dl(e,t,n,r,a,o){var s=0;if(typeof(r=e)==`function`)cl(r)&&(s=1);else if(typeof r==`string`)s=r5(e,n,we.current)?26:e===`html`||e===`head`||e===`body`?27:5;else e:switch(r){case le:return e=sl(31,n,t,a),e.elementType=le,e.lanes=o,e;case te:return fl(n.children,a,o,t);case D:s=8,a|=24;break;case ne:return e=sl(12,n,t,a|2),e.elementType=ne,e.lanes=o,e;case ae:return e=sl(13,n,t,a),e.elementType=ae,e.lanes=o,e;case oe:return e=sl(19,n,t,a),e.elementType=oe,e.lanes=o,e;case ue:case fe:return e=a|32,e=sl(30,n,t,e),e.elementType=fe,e.lanes=o,e.stateNode={autoName:null,paired:null,clones:null,ref:null},e;default:if(typeof r==`object`&&r)switch(r.$$typeof){case ie:s=10;break e;case re:s=9;break e;case O:s=11;break e;case se:s=14;break e;case ce:s=16,r=null;break e}s=29,n=Error(i(130,e===null?`null`:typeof e,``)),r=null}return t=sl(s,n,t,a),t.elementType=e,t.type=r,t.lanes=o,t}function fl(e,t,n,r){return e=sl(7,e,r,t),e.lanes=n,e}function pl(e,t,n){return e=sl(6,e,null,t),e.lanes=n,e}function ml(e){var t=sl(18,null,null,0);return t.stateNode=e,t}function hl(e,t,n){return t=sl(4,e.children===null?[]:e.children,e.key,t),t.lanes=n,t.stateNode={containerInfo:e.containerInfo,pendingChildren:null,implementation:e.implementation},t}var gl=new WeakMap;function _l(e,t){if(typeof e==`object`&&e){var n=gl.get(e);return n===void 0?(t={value:e,source:t,stack:dt(t)},gl.set(e,t),t):n}return{value:e,source:t,stack:dt(t)}}var vl=[],yl=0,bl=null,xl=0,Sl=[],Cl=0,wl=null,Tl=1,El=``;function eu(e,t){vl[yl++]=xl,vl[yl++]=bl,bl=e,xl=t}function tu(e,t,n){Sl[Cl++]=Tl,Sl[Cl++]=El,Sl[Cl++]=wl,wl=e;var r=Tl;e=El;var i=32-nn(r)-1;r&=~(1<<i),n+=1;var a=32-nn(t)+i;if(30<a){var o=i-i%5;a=(r&(1<<o)-1).toString(32),r>>=o,i-=o,Tl=1<<32-nn(t)+i|n<<i|r,El=a+e}else Tl=1<<a|n<<i|r,El=e}function nu(e){e.return!==null&&(eu(e,1),tu(e,1,0))}function ru(e){for(;e===bl;)bl=vl[--yl],vl[yl]=null,xl=vl[--yl],vl[yl]=null;for(;e===wl;)wl=Sl[--Cl],Sl[Cl]=null,El=Sl[--Cl],Sl[Cl]=null,Tl=Sl[--Cl],Sl[Cl]=null}function iu(e,t){Sl[Cl++]=Tl,Sl[Cl++]=El,Sl[Cl++]=wl,Tl=t.id,El=t.overflow,wl=e}var au=null,ou=null,I=!1,su=null,cu=!1,lu=Error(i(519));function uu(e){throw gu(_l(Error(i(418,1<arguments.length&&arguments[1]!==void 0&&arguments[1]?`text`:`HTML`,``)),e)),lu}function du(e){var t=e.stateNode,n=e.type,r=e.memoizedProps;switch(t[Tn]=e,t[En]=r,n){case`dialog`:Q(`cancel`,t),Q(`close`,t);break;case`iframe`:case`object`:case`embed`:Q(`load`,t);break;case`video`:case`audio`:for(n=0;n<o6.length;n++)Q(o6[n],t);break;case`source`:Q(`error`,t);break;case`img`:case`image`:case`link`:Q(`error`,t),Q(`load`,t);break;case`details`:Q(`toggle`,t);break;case`input`:Q(`invalid`,t),si(t,r.value,r.defaultValue,r.checked,r.defaultChecked,r.type,r.name,!0);break;case`select`:Q(`invalid`,t);break;case`textarea`:Q(`invalid`,t),di(t,r.value,r.defaultValue,r.children)}typeof(n=r.children)!=`string`&&typeof n!=`number`&&typeof n!=`bigint`||t.textContent===``+n||!0===r.suppressHydrationWarning||x6(t.textContent,n)?(r.popover!=null&&(Q(`beforetoggle`,t),Q(`toggle`,t)),r.onScroll!=null&&Q(`scroll`,t),r.onScrollEnd!=null&&Q(`scrollend`,t),r.onClick!=null&&(t.onclick=bi),t=!0):t=!1,t||uu(e,!0)}function fu(e){for(au=e.return;au;)switch(au.tag){case 5:case 31:case 13:cu=!1;return;case 27:case 3:cu=!0;return;default:au=au.return}}function pu(e){if(e!==au)return!1;if(!I)return fu(e),I=!0,!1;var t=e.tag,n;if((n=t!==3&&t!==27)&&((n=t===5)&&(n=e.type,n=n===`form`||n===`button`||sb(e.type,e.memoizedProps)),n=!n),n&&ou&&uu(e),fu(e),t===13){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));ou=ix(e)}else if(t===31){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));ou=ix(e)}else t===27?(t=ou,hb(e.type)?(e=rx,rx=null,ou=e):ou=t):ou=au?nx(e.stateNode.nextSibling):null;return!0}function mu(){ou=au=null,I=!1}function hu(){var e=su;return e!==null&&(u2===null?u2=e:u2.push.apply(u2,e),su=null),e}function gu(e){su===null?su=[e]:su.push(e)}var _u=Se(null),vu=null,yu=null;function bu(e,t,n){j(_u,t._currentValue),t._currentValue=n}function xu(e){e._currentValue=_u.current,Ce(_u)}function Su(e,t,n){for(;e!==null;){var r=e.alternate;if((e.childLanes&t)===t?r!==null&&(r.childLanes&t)!==t&&(r.childLanes|=t):(e.childLanes|=t,r!==null&&(r.childLanes|=t)),e===n)break;e=e.return}}function Cu(e,t,n,r){var a=e.child;for(a!==null&&(a.return=e);a!==null;){var o=a.dependencies;if(o!==null){var s=a.child;o=o.firstContext;e:for(;o!==null;){var c=o;o=a;for(var l=0;l<t.length;l++)if(c.context===t[l]){o.lanes|=n,(c=o.alternate)!==null&&(c.lanes|=n),Su(o.return,n,e),r||(s=null);break e}o=c.next}}else if(a.tag===18){if((s=a.return)===null)throw Error(i(341));s.lanes|=n,(o=s.alternate)!==null&&(o.lanes|=n),Su(s,n,e),s=null}else a.tag===13&&a.memoizedState!==null&&a.memoizedState.dehydrated===null?(a.lanes|=n,(s=a.alternate)!==null&&(s.lanes|=n),Su(a.return,n,e),s=a.child,s=s===null?null:s.sibling):s=a.child;if(s!==null)s.return=a;else for(s=a;s!==null;){if(s===e){s=null;break}if((a=s.sibling)!==null){a.return=s.return,s=a;break}s=s.return}a=s}}function wu(e,t,n,r){e=null;for(var a=t,o=!1;a!==null;){if(!o){if(a.flags&524288)o=!0;else if(a.flags&262144)break}if(a.tag===10){var s=a.alternate;if(s===null)throw Error(i(387));if((s=s.memoizedProps)!==null){var c=a.type;gs(a.pendingProps.value,s.value)||(e===null?e=[c]:e.push(c))}}else if(a===et.current){if((s=a.alternate)===null)throw Error(i(387));s.memoizedState.memoizedState!==a.memoizedState.memoizedState&&(e===null?e=[_5]:e.push(_5))}a=a.return}return e!==null&&Cu(t,e,n,r),t.flags|=262144,e!==null}function Tu(e){for(e=e.firstContext;e!==null;){if(!gs(e.context._currentValue,e.memoizedValue))return!0;e=e.next}return!1}function Eu(e){vu=e,yu=null,(e=e.dependencies)!==null&&(e.firstContext=null)}function L(e){return td(vu,e)}function ed(e,t){return vu===null&&Eu(e),td(e,t)}function td(e,t){var n=t._currentValue;if(t={context:t,memoizedValue:n,next:null},yu===null){if(e===null)throw Error(i(308));yu=t,e.dependencies={lanes:0,firstContext:t},e.flags|=524288}else yu=yu.next=t;return n}var nd=typeof AbortController<`u`?AbortController:function(){var e=[],t=this.signal={aborted:!1,addEventListener:function(t,n){e.push(n)}};this.abort=function(){t.aborted=!0,e.forEach(function(e){return e()})}},rd=t.unstable_scheduleCallback,id=t.unstable_NormalPriority,ad={$$typeof:ie,Consumer:null,Provider:null,_currentValue:null,_currentValue2:null,_threadCount:0};function od(){return{controller:new nd,data:new Map,refCount:0}}function sd(e){e.refCount--,e.refCount===0&&rd(id,function(){e.controller.abort()})}function cd(e,t){if(e.pendingLanes&4194048){var n=e.transitionTypes;for(n===null&&(n=e.transitionTypes=[]),e=0;e<t.length;e++){var r=t[e];n.indexOf(r)===-1&&n.push(r)}}}var ld=null,ud=null,dd=0,fd=0,pd=null;function md(e,t){if(ud===null){var n=ud=[];dd=0,fd=t6(),pd={status:`pending`,value:void 0,then:function(e){n.push(e)}}}return dd++,t.then(hd,hd),t}function hd(){if(--dd===0&&(ld=null,ud!==null)){pd!==null&&(pd.status=`fulfilled`);var e=ud;ud=null,fd=0,pd=null;for(var t=0;t<e.length;t++)(0,e[t])()}}function gd(e,t){var n=[],r={status:`pending`,value:null,reason:null,then:function(e){n.push(e)}};return e.then(function(){r.status=`fulfilled`,r.value=t;for(var e=0;e<n.length;e++)(0,n[e])(t)},function(e){for(r.status=`rejected`,r.reason=e,e=0;e<n.length;e++)(0,n[e])(void 0)}),r}var _d=k.S;k.S=function(e,t){if(p2=_t(),typeof t==`object`&&t&&typeof t.then==`function`&&md(e,t),ld!==null)for(var n=h3;n!==null;)cd(n,ld),n=n.next;if((n=e.types)!==null){for(var r=h3;r!==null;)cd(r,n),r=r.next;if(fd!==0){(r=ld)===null&&(r=ld=[]);for(var i=0;i<n.length;i++){var a=n[i];r.indexOf(a)===-1&&r.push(a)}}}_d!==null&&_d(e,t)};var vd=Se(null);function yd(){var e=vd.current;return e===null?K.pooledCache:e}function bd(e,t){t===null?j(vd,vd.current):j(vd,t.pool)}function xd(){var e=yd();return e===null?null:{parent:ad._currentValue,pool:e}}var Sd=Error(i(460)),Cd=Error(i(474)),wd=Error(i(542)),Td={then:function(){}};function R(e){return(e=e.status)===`fulfilled`||e===`rejected`}function Ed(e,t,n){switch((n=e[n])===void 0?e.push(t):n!==t&&(t.then(bi,bi),t=n),t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,rf(e),e===void 0&&!(`reason`in t)?Error(i(600)):e;default:if(typeof t.status==`string`)t.then(bi,bi);else{if((e=K)!==null&&100<e.shellSuspendCounter)throw Error(i(482));e=t,e.status=`pending`,e.then(function(e){if(t.status===`pending`){var n=t;n.status=`fulfilled`,n.value=e}},function(e){if(t.status===`pending`){var n=t;n.status=`rejected`,n.reason=e}})}switch(t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,rf(e),e}throw tf=t,Sd}}function ef(e){try{return(0,e._init)(e._payload)}catch(e){throw typeof e==`object`&&e&&typeof e.then==`function`?(tf=e,Sd):e}}var tf=null;function nf(){if(tf===null)throw Error(i(459));var e=tf;return tf=null,e}function rf(e){if(e===Sd||e===wd)throw Error(i(483))}var af=null,of=0;function sf(e){var t=of;return of+=1,af===null&&(af=[]),Ed(af,e,t)}function cf(e,t){t=t.props.ref,e.ref=t===void 0?null:t}function lf(e,t){throw t.$$typeof===ee?Error(i(525)):(e=Object.prototype.toString.call(t),Error(i(31,e===`[object Object]`?`object with keys {`+Object.keys(t).join(`, `)+`}`:e)))}function uf(e){function t(t,n){if(e){var r=t.deletions;r===null?(t.deletions=[n],t.flags|=16):r.push(n)}}function n(n,r){if(!e)return null;for(;r!==null;)t(n,r),r=r.sibling;return null}function r(e){for(var t=new Map;e!==null;)e.key===null?t.set(e.index,e):t.set(e.key,e),e=e.sibling;return t}function a(e,t){return e=ll(e,t),e.index=0,e.sibling=null,e}function o(t,n,r){return t.index=r,e?(r=t.alternate)===null?(t.flags|=0x8000002,n):(r=r.index)<n?(t.flags|=2,n):r:(t.flags|=1048576,n)}function s(t){return e&&t.alternate===null&&(t.flags|=0x8000002),t}function c(e,t,n,r){return t===null||t.tag!==6?(t=pl(n,e.mode,r),t.return=e,t):(t=a(t,n),t.return=e,t)}function l(e,t,n,r){var i=n.type;return i===te?(e=d(e,t,n.props.children,r,n.key),cf(e,n),e):t!==null&&(t.elementType===i||typeof i==`object`&&i&&i.$$typeof===ce&&ef(i)===t.type)?(t=a(t,n.props),cf(t,n),t.return=e,t):(t=dl(n.type,n.key,n.props,null,e.mode,r),cf(t,n),t.return=e,t)}function u(e,t,n,r){return t===null||t.tag!==4||t.stateNode.containerInfo!==n.containerInfo||t.stateNode.implementation!==n.implementation?(t=hl(n,e.mode,r),t.return=e,t):(t=a(t,n.children||[]),t.return=e,t)}function d(e,t,n,r,i){return t===null||t.tag!==7?(t=fl(n,e.mode,r,i),t.return=e,t):(t=a(t,n),t.return=e,t)}function f(e,t,n){if(typeof t==`string`&&t!==``||typeof t==`number`||typeof t==`bigint`)return t=pl(``+t,e.mode,n),t.return=e,t;if(typeof t==`object`&&t){switch(t.$$typeof){case T:return n=dl(t.type,t.key,t.props,null,e.mode,n),cf(n,t),n.return=e,n;case E:return t=hl(t,e.mode,n),t.return=e,t;case ce:return t=ef(t),f(e,t,n)}if(ve(t)||he(t))return t=fl(t,e.mode,n,null),t.return=e,t;if(typeof t.then==`function`)return f(e,sf(t),n);if(t.$$typeof===ie)return f(e,ed(e,t),n);lf(e,t)}return null}function p(e,t,n,r){var i=t===null?null:t.key;if(typeof n==`string`&&n!==``||typeof n==`number`||typeof n==`bigint`)return i===null?c(e,t,``+n,r):null;if(typeof n==`object`&&n){switch(n.$$typeof){case T:return n.key===i?l(e,t,n,r):null;case E:return n.key===i?u(e,t,n,r):null;case ce:return n=ef(n),p(e,t,n,r)}if(ve(n)||he(n))return i===null?d(e,t,n,r,null):null;if(typeof n.then==`function`)return p(e,t,sf(n),r);if(n.$$typeof===ie)return p(e,t,ed(e,n),r);lf(e,n)}return null}function m(e,t,n,r,i){if(typeof r==`string`&&r!==``||typeof r==`number`||typeof r==`bigint`)return e=e.get(n)||null,c(t,e,``+r,i);if(typeof r==`object`&&r){switch(r.$$typeof){case T:return e=e.get(r.key===null?n:r.key)||null,l(t,e,r,i);case E:return e=e.get(r.key===null?n:r.key)||null,u(t,e,r,i);case ce:return r=ef(r),m(e,t,n,r,i)}if(ve(r)||he(r))return e=e.get(n)||null,d(t,e,r,i,null);if(typeof r.then==`function`)return m(e,t,n,sf(r),i);if(r.$$typeof===ie)return m(e,t,n,ed(t,r),i);lf(t,r)}return null}function h(i,a,s,c){for(var l=null,u=null,d=a,h=a=0,g=null;d!==null&&h<s.length;h++){d.index>h?(g=d,d=null):g=d.sibling;var _=p(i,d,s[h],c);if(_===null){d===null&&(d=g);break}e&&d&&_.alternate===null&&t(i,d),a=o(_,a,h),u===null?l=_:u.sibling=_,u=_,d=g}if(h===s.length)return n(i,d),I&&eu(i,h),l;if(d===null){for(;h<s.length;h++)(d=f(i,s[h],c))!==null&&(a=o(d,a,h),u===null?l=d:u.sibling=d,u=d);return I&&eu(i,h),l}for(d=r(d);h<s.length;h++)(g=m(d,i,h,s[h],c))!==null&&(e&&(_=g.alternate)!==null&&d.delete(_.key===null?h:_.key),a=o(g,a,h),u===null?l=g:u.sibling=g,u=g);return e&&d.forEach(function(e){return t(i,e)}),I&&eu(i,h),l}function g(a,s,c,l){if(c==null)throw Error(i(151));for(var u=null,d=null,h=s,g=s=0,_=null,v=c.next();h!==null&&!v.done;g++,v=c.next()){h.index>g?(_=h,h=null):_=h.sibling;var y=p(a,h,v.value,l);if(y===null){h===null&&(h=_);break}e&&h&&y.alternate===null&&t(a,h),s=o(y,s,g),d===null?u=y:d.sibling=y,d=y,h=_}if(v.done)return n(a,h),I&&eu(a,g),u;if(h===null){for(;!v.done;g++,v=c.next())(v=f(a,v.value,l))!==null&&(s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return I&&eu(a,g),u}for(h=r(h);!v.done;g++,v=c.next())(v=m(h,a,g,v.value,l))!==null&&(e&&(_=v.alternate)!==null&&h.delete(_.key===null?g:_.key),s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return e&&h.forEach(function(e){return t(a,e)}),I&&eu(a,g),u}function _(e,r,o,c){if(typeof o==`object`&&o&&o.type===te&&o.key===null&&o.props.ref===void 0&&(o=o.props.children),typeof o==`object`&&o){switch(o.$$typeof){case T:e:{for(var l=o.key;r!==null;){if(r.key===l){if((l=o.type)===te){if(r.tag===7){n(e,r.sibling),c=a(r,o.props.children),cf(c,o),c.return=e,e=c;break e}}else if(r.elementType===l||typeof l==`object`&&l&&l.$$typeof===ce&&ef(l)===r.type){n(e,r.sibling),c=a(r,o.props),cf(c,o),c.return=e,e=c;break e}n(e,r);break}t(e,r),r=r.sibling}o.type===te?(c=fl(o.props.children,e.mode,c,o.key),cf(c,o),c.return=e,e=c):(c=dl(o.type,o.key,o.props,null,e.mode,c),cf(c,o),c.return=e,e=c)}return s(e);case E:e:{for(l=o.key;r!==null;){if(r.key===l){if(r.tag===4&&r.stateNode.containerInfo===o.containerInfo&&r.stateNode.implementation===o.implementation){n(e,r.sibling),c=a(r,o.children||[]),c.return=e,e=c;break e}n(e,r);break}t(e,r),r=r.sibling}c=hl(o,e.mode,c),c.return=e,e=c}return s(e);case ce:return o=ef(o),_(e,r,o,c)}if(ve(o))return h(e,r,o,c);if(he(o)){if(typeof(l=he(o))!=`function`)throw Error(i(150));return o=l.call(o),g(e,r,o,c)}if(typeof o.then==`function`)return _(e,r,sf(o),c);if(o.$$typeof===ie)return _(e,r,ed(e,o),c);lf(e,o)}return typeof o==`string`&&o!==``||typeof o==`number`||typeof o==`bigint`?(o=``+o,r!==null&&r.tag===6?(n(e,r.sibling),c=a(r,o),c.return=e,e=c):(n(e,r),c=pl(o,e.mode,c),c.return=e,e=c),s(e)):n(e,r)}return function(e,t,n,r){try{of=0;var i=_(e,t,n,r);return af=null,i}catch(t){if(t===Sd||t===wd)throw t;var a=sl(29,t,null,e.mode);return a.lanes=r,a.return=e,a}}}var df=uf(!0),ff=uf(!1),pf=!1;function mf(e){e.updateQueue={baseState:e.memoizedState,firstBaseUpdate:null,lastBaseUpdate:null,shared:{pending:null,lanes:0,hiddenCallbacks:null},callbacks:null}}function hf(e,t){e=e.updateQueue,t.updateQueue===e&&(t.updateQueue={baseState:e.baseState,firstBaseUpdate:e.firstBaseUpdate,lastBaseUpdate:e.lastBaseUpdate,shared:e.shared,callbacks:null})}function gf(e){return{lane:e,tag:0,payload:null,callback:null,next:null}}function _f(e,t,n){var r=e.updateQueue;if(r===null)return null;if(r=r.shared,G&2){var i=r.pending;return i===null?t.next=t:(t.next=i.next,i.next=t),r.pending=t,t=il(e),rl(e,null,n),t}return el(e,r,t,n),il(e)}function vf(e,t,n){if((t=t.updateQueue)!==null&&(t=t.shared,n&4194048)){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,yn(e,n)}}function yf(e,t){var n=e.updateQueue,r=e.alternate;if(r!==null&&(r=r.updateQueue,n===r)){var i=null,a=null;if((n=n.firstBaseUpdate)!==null){do{var o={lane:n.lane,tag:n.tag,payload:n.payload,callback:null,next:null};a===null?i=a=o:a=a.next=o,n=n.next}while(n!==null);a===null?i=a=t:a=a.next=t}else i=a=t;n={baseState:r.baseState,firstBaseUpdate:i,lastBaseUpdate:a,shared:r.shared,callbacks:r.callbacks},e.updateQueue=n}else(e=n.lastBaseUpdate)===null?n.firstBaseUpdate=t:e.next=t,n.lastBaseUpdate=t}var bf=!1;function xf(){if(bf){var e=pd;if(e!==null)throw e}}function Sf(e,t,n,r){bf=!1;var i=e.updateQueue;pf=!1;var a=i.firstBaseUpdate,o=i.lastBaseUpdate,s=i.shared.pending;if(s!==null){i.shared.pending=null;var c=s,l=c.next;c.next=null,o===null?a=l:o.next=l,o=c;var u=e.alternate;u!==null&&(u=u.updateQueue,(s=u.lastBaseUpdate)!==o&&(s===null?u.firstBaseUpdate=l:s.next=l,u.lastBaseUpdate=c))}if(a!==null){var d=i.baseState;o=0,u=l=c=null,s=a;do{var f=s.lane&-536870913,p=f!==s.lane;if(p?(J&f)===f:(r&f)===f){f!==0&&f===fd&&(bf=!0),u!==null&&(u=u.next={lane:0,tag:s.tag,payload:s.payload,callback:null,next:null});e:{var m=e,h=s;f=t;var g=n;switch(h.tag){case 1:if(typeof(m=h.payload)==`function`){d=m.call(g,d,f);break e}d=m;break e;case 3:m.flags=m.flags&-65537|128;case 0:if(m=h.payload,(f=typeof m==`function`?m.call(g,d,f):m)==null)break e;d=w({},d,f);break e;case 2:pf=!0}}(f=s.callback)!==null&&(e.flags|=64,p&&(e.flags|=8192),(p=i.callbacks)===null?i.callbacks=[f]:p.push(f))}else p={lane:f,tag:s.tag,payload:s.payload,callback:s.callback,next:null},u===null?(l=u=p,c=d):u=u.next=p,o|=f;if((s=s.next)===null){if((s=i.shared.pending)===null)break;p=s,s=p.next,p.next=null,i.lastBaseUpdate=p,i.shared.pending=null}}while(1);u===null&&(c=d),i.baseState=c,i.firstBaseUpdate=l,i.lastBaseUpdate=u,a===null&&(i.shared.lanes=0),i2|=o,e.lanes=o,e.memoizedState=d}}function Cf(e,t){if(typeof e!=`function`)throw Error(i(191,e));e.call(t)}function wf(e,t){var n=e.callbacks;if(n!==null)for(e.callbacks=null,e=0;e<n.length;e++)Cf(n[e],t)}var Tf=Se(null),Ef=Se(0);function ep(e,t){e=n2,j(Ef,e),j(Tf,t),n2=e|t.baseLanes}function z(){j(Ef,n2),j(Tf,Tf.current)}function tp(){n2=Ef.current,Ce(Tf),Ce(Ef)}var np=Se(null),rp=null;function ip(e){var t=e.alternate;j(lp,lp.current&1),j(np,e),rp===null&&(t===null||Tf.current!==null||t.memoizedState!==null)&&(rp=e)}function ap(e){j(lp,lp.current),j(np,e),rp===null&&(rp=e)}function op(e){e.tag===22?(j(lp,lp.current),j(np,e),rp===null&&(rp=e)):sp()}function sp(){j(lp,lp.current),j(np,np.current)}function cp(e){Ce(np),rp===e&&(rp=null),Ce(lp)}var lp=Se(0);function up(e,t){j(np,np.current),j(lp,t)}function dp(e){Ce(lp),Ce(np),rp===e&&(rp=null)}function fp(e){for(var t=e;t!==null;){if(t.tag===13){var n=t.memoizedState;if(n!==null&&((n=n.dehydrated)===null||E8(n)||ex(n)))return t}else if(t.tag===19&&t.memoizedProps.revealOrder!==`independent`){if(t.flags&128)return t}else if(t.child!==null){t.child.return=t,t=t.child;continue}if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return null;t=t.return}t.sibling.return=t.return,t=t.sibling}return null}var pp=0,B=null,V=null,mp=null,hp=!1,gp=!1,_p=!1,vp=0,yp=0,bp=null,xp=0;function Sp(){throw Error(i(321))}function Cp(e,t){if(t===null)return!1;for(var n=0;n<t.length&&n<e.length;n++)if(!gs(e[n],t[n]))return!1;return!0}function wp(e,t,n,r,i,a){return pp=a,B=t,t.memoizedState=null,t.updateQueue=null,t.lanes=0,k.H=e===null||e.memoizedState===null?mg:hg,_p=!1,a=n(r,i),_p=!1,gp&&(a=Ep(t,n,r,i)),Tp(e),a}function Tp(e){k.H=pg;var t=V!==null&&V.next!==null;if(pp=0,mp=V=B=null,hp=!1,yp=0,bp=null,t)throw Error(i(300));e===null||a_||(e=e.dependencies)!==null&&Tu(e)&&(a_=!0)}function Ep(e,t,n,r){B=e;var a=0;do{if(gp&&(bp=null),yp=0,gp=!1,25<=a)throw Error(i(301));if(a+=1,mp=V=null,e.updateQueue!=null){var o=e.updateQueue;o.lastEffect=null,o.events=null,o.stores=null,o.memoCache!=null&&(o.memoCache.index=0)}k.H=gg,o=t(n,r)}while(gp);return o}function em(){var e=k.H,t=e.useState()[0];return t=typeof t.then==`function`?sm(t):t,e=e.useState()[0],(V===null?null:V.memoizedState)!==e&&(B.flags|=1024),t}function tm(){var e=vp!==0;return vp=0,e}function nm(e,t,n){t.updateQueue=e.updateQueue,t.flags&=-2053,e.lanes&=~n}function rm(e){if(hp){for(e=e.memoizedState;e!==null;){var t=e.queue;t!==null&&(t.pending=null),e=e.next}hp=!1}pp=0,mp=V=B=null,gp=!1,yp=vp=0,bp=null}function im(){var e={memoizedState:null,baseState:null,baseQueue:null,queue:null,next:null};return mp===null?B.memoizedState=mp=e:mp=mp.next=e,mp}function am(){if(V===null){var e=B.alternate;e=e===null?null:e.memoizedState}else e=V.next;var t=mp===null?B.memoizedState:mp.next;if(t!==null)mp=t,V=e;else{if(e===null)throw B.alternate===null?Error(i(467)):Error(i(310));V=e,e={memoizedState:V.memoizedState,baseState:V.baseState,baseQueue:V.baseQueue,queue:V.queue,next:null},mp===null?B.memoizedState=mp=e:mp=mp.next=e}return mp}function om(){return{lastEffect:null,events:null,stores:null,memoCache:null}}function sm(e){var t=yp;return yp+=1,bp===null&&(bp=[]),e=Ed(bp,e,t),t=B,(mp===null?t.memoizedState:mp.next)===null&&(t=t.alternate,k.H=t===null||t.memoizedState===null?mg:hg),e}function cm(e){if(typeof e==`object`&&e){if(typeof e.then==`function`)return sm(e);if(e.$$typeof===pe)return;if(e.$$typeof===ie)return L(e)}throw Error(i(438,String(e)))}function lm(e){var t=null,n=B.updateQueue;if(n!==null&&(t=n.memoCache),t==null){var r=B.alternate;r!==null&&(r=r.updateQueue)!==null&&(r=r.memoCache)!=null&&(t={data:r.data.map(function(e){return e.slice()}),index:0})}if(t??={data:[],index:0},n===null&&(n=om(),B.updateQueue=n),n.memoCache=t,(n=t.data[t.index])===void 0)for(n=t.data[t.index]=Array(e),r=0;r<e;r++)n[r]=de;return t.index++,n}function um(e,t){return typeof t==`function`?t(e):t}function dm(e){return fm(am(),V,e)}function fm(e,t,n){var r=e.queue;if(r===null)throw Error(i(311));r.lastRenderedReducer=n;var a=e.baseQueue,o=r.pending;if(o!==null){if(a!==null){var s=a.next;a.next=o.next,o.next=s}t.baseQueue=a=o,r.pending=null}if(o=e.baseState,a===null)e.memoizedState=o;else{t=a.next;var c=s=null,l=null,u=t,d=!1;do{var f=u.lane&-536870913;if(f===u.lane?(pp&f)===f:(J&f)===f){var p=u.revertLane;if(p===0)l!==null&&(l=l.next={lane:0,revertLane:0,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null}),f===fd&&(d=!0);else if((pp&p)===p){u=u.next,p===fd&&(d=!0);continue}else f={lane:0,revertLane:u.revertLane,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=f,s=o):l=l.next=f,B.lanes|=p,i2|=p;f=u.action,_p&&n(o,f),o=u.hasEagerState?u.eagerState:n(o,f)}else p={lane:f,revertLane:u.revertLane,gesture:u.gesture,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=p,s=o):l=l.next=p,B.lanes|=f,i2|=f;u=u.next}while(u!==null&&u!==t);if(l===null?s=o:l.next=c,!gs(o,e.memoizedState)&&(a_=!0,d&&(n=pd)!==null))throw n;e.memoizedState=o,e.baseState=s,e.baseQueue=l,r.lastRenderedState=o}return a===null&&(r.lanes=0),[e.memoizedState,r.dispatch]}function pm(e){var t=am(),n=t.queue;if(n===null)throw Error(i(311));n.lastRenderedReducer=e;var r=n.dispatch,a=n.pending,o=t.memoizedState;if(a!==null){n.pending=null;var s=a=a.next;do o=e(o,s.action),s=s.next;while(s!==a);gs(o,t.memoizedState)||(a_=!0),t.memoizedState=o,t.baseQueue===null&&(t.baseState=o),n.lastRenderedState=o}return[o,r]}function mm(e,t,n){var r=B,a=am(),o=I;if(o){if(n===void 0)throw Error(i(407));n=n()}else n=t();var s=!gs((V||a).memoizedState,n);if(s&&(a.memoizedState=n,a_=!0),a=a.queue,fh(_m.bind(null,r,a,e),[e]),e=a.getSnapshot!==t||s||mp!==null&&!!(mp.memoizedState.tag&1),sh(e?9:8,{destroy:void 0},gm.bind(null,r,a,n,t),null),e){if(r.flags|=2048,K===null)throw Error(i(349));o||pp&127||hm(r,t,n)}return n}function hm(e,t,n){e.flags|=16384,e={getSnapshot:t,value:n},(t=B.updateQueue)===null?(t=om(),B.updateQueue=t,t.stores=[e]):(n=t.stores)===null?t.stores=[e]:n.push(e)}function gm(e,t,n,r){t.value=n,t.getSnapshot=r,vm(t)&&ym(e)}function _m(e,t,n){return n(function(){vm(t)&&ym(e)})}function vm(e){var t=e.getSnapshot;e=e.value;try{var n=t();return!gs(e,n)}catch{return!0}}function ym(e){var t=nl(e,2);t!==null&&i4(t,e,2)}function bm(e){var t=im();if(typeof e==`function`){var n=e;if(e=n(),_p){tn(!0);try{n()}finally{tn(!1)}}}return t.memoizedState=t.baseState=e,t.queue={pending:null,lanes:0,dispatch:null,lastRenderedReducer:um,lastRenderedState:e},t}function xm(e,t,n,r){return e.baseState=n,fm(e,V,typeof r==`function`?r:um)}function Sm(e,t,n,r,a){if(ug(e))throw Error(i(485));if((e=t.action)!==null){var o={payload:a,action:e,next:null,isTransition:!0,status:`pending`,value:null,reason:null,listeners:[],then:function(e){o.listeners.push(e)}};k.T===null?o.isTransition=!1:n(!0),r(o),(n=t.pending)===null?(o.next=t.pending=o,Cm(t,o)):(o.next=n.next,t.pending=n.next=o)}}function Cm(e,t){var n=t.action,r=t.payload,i=e.state;if(t.isTransition){var a=k.T,o={};o.types=a===null?null:a.types,k.T=o;try{var s=n(i,r),c=k.S;c!==null&&c(o,s),wm(e,t,s)}catch(n){Em(e,t,n)}finally{a!==null&&o.types!==null&&(a.types=o.types),k.T=a}}else try{a=n(i,r),wm(e,t,a)}catch(n){Em(e,t,n)}}function wm(e,t,n){typeof n==`object`&&n&&typeof n.then==`function`?n.then(function(n){Tm(e,t,n)},function(n){return Em(e,t,n)}):Tm(e,t,n)}function Tm(e,t,n){t.status=`fulfilled`,t.value=n,eh(t),e.state=n,(t=e.pending)!==null&&((n=t.next)===t?e.pending=null:(n=n.next,t.next=n,Cm(e,n)))}function Em(e,t,n){var r=e.pending;if(e.pending=null,r!==null){r=r.next;do t.status=`rejected`,t.reason=n,eh(t),t=t.next;while(t!==r)}e.action=null}function eh(e){e=e.listeners;for(var t=0;t<e.length;t++)(0,e[t])()}function th(e,t){return t}function nh(e,t){if(I){var n=K.formState;if(n!==null){e:{var r=B;if(I){if(ou){t:{for(var i=ou,a=cu;i.nodeType!==8;)if(!a||(i=nx(i.nextSibling))===null){i=null;break t}a=i.data,i=a===`F!`||a===`F`?i:null}if(i){ou=nx(i.nextSibling),r=i.data===`F!`;break e}}uu(r)}r=!1}r&&(t=n[0])}}return n=im(),n.memoizedState=n.baseState=t,r={pending:null,lanes:0,dispatch:null,lastRenderedReducer:th,lastRenderedState:t},n.queue=r,n=sg.bind(null,B,r),r.dispatch=n,r=bm(!1),a=lg.bind(null,B,!1,r.queue),r=im(),i={state:t,dispatch:null,action:e,pending:null},r.queue=i,n=Sm.bind(null,B,i,a,n),i.dispatch=n,r.memoizedState=e,[t,n,!1]}function rh(e){return ih(am(),V,e)}function ih(e,t,n){if(t=fm(e,t,th)[0],e=dm(um)[0],typeof t==`object`&&t&&typeof t.then==`function`)try{var r=sm(t)}catch(e){throw e===Sd?wd:e}else r=t;t=am();var i=t.queue,a=i.dispatch;return n!==t.memoizedState&&(B.flags|=2048,sh(9,{destroy:void 0},ah.bind(null,i,n),null)),[r,a,e]}function ah(e,t){e.action=t}function oh(e){var t=am(),n=V;if(n!==null)return ih(t,n,e);am(),t=t.memoizedState,n=am();var r=n.queue.dispatch;return n.memoizedState=e,[t,r,!1]}function sh(e,t,n,r){return e={tag:e,create:n,deps:r,inst:t,next:null},(t=B.updateQueue)===null&&(t=om(),B.updateQueue=t),(n=t.lastEffect)===null?t.lastEffect=e.next=e:(r=n.next,n.next=e,e.next=r,t.lastEffect=e),e}function ch(){return am().memoizedState}function lh(e,t,n,r){var i=im();B.flags|=e,i.memoizedState=sh(1|t,{destroy:void 0},n,r===void 0?null:r)}function uh(e,t,n,r){var i=am();r=r===void 0?null:r;var a=i.memoizedState.inst;V!==null&&r!==null&&Cp(r,V.memoizedState.deps)?i.memoizedState=sh(t,a,n,r):(B.flags|=e,i.memoizedState=sh(1|t,a,n,r))}function dh(e,t){lh(8390656,8,e,t)}function fh(e,t){uh(2048,8,e,t)}function ph(e){B.flags|=4;var t=B.updateQueue;if(t===null)t=om(),B.updateQueue=t,t.events=[e];else{var n=t.events;n===null?t.events=[e]:n.push(e)}}function mh(e){var t=am().memoizedState;return ph({ref:t,nextImpl:e}),function(){if(G&2)throw Error(i(440));return t.impl.apply(void 0,arguments)}}function hh(e,t){return uh(4,2,e,t)}function gh(e,t){return uh(4,4,e,t)}function _h(e,t){if(typeof t==`function`){e=e();var n=t(e);return function(){typeof n==`function`?n():t(null)}}if(t!=null)return e=e(),t.current=e,function(){t.current=null}}function vh(e,t,n){n=n==null?null:n.concat([e]),uh(4,4,_h.bind(null,t,e),n)}function yh(){}function bh(e,t){var n=am();t=t===void 0?null:t;var r=n.memoizedState;return t!==null&&Cp(t,r[1])?r[0]:(n.memoizedState=[e,t],e)}function xh(e,t){var n=am();t=t===void 0?null:t;var r=n.memoizedState;if(t!==null&&Cp(t,r[1]))return r[0];if(r=e(),_p){tn(!0);try{e()}finally{tn(!1)}}return n.memoizedState=[r,t],r}function Sh(e,t,n){return n===void 0||pp&0x40000000&&!(J&261930)?e.memoizedState=t:(e.memoizedState=n,e=n4(),B.lanes|=e,i2|=e,n)}function Ch(e,t,n,r){return gs(n,t)?n:Tf.current===null?!(pp&106)||pp&0x40000000&&!(J&261930)?(a_=!0,e.memoizedState=n):(e=n4(),B.lanes|=e,i2|=e,t):(e=Sh(e,n,r),gs(e,t)||(a_=!0),e)}function wh(e,t,n,r,i){var a=A.p;A.p=a!==0&&8>a?a:8;var o=k.T,s={};s.types=o===null?null:o.types,k.T=s,lg(e,!1,t,n);try{var c=i(),l=k.S;l!==null&&l(s,c),typeof c==`object`&&c&&typeof c.then==`function`?cg(e,t,gd(c,r),t4(e)):cg(e,t,r,t4(e))}catch(n){cg(e,t,{then:function(){},status:`rejected`,reason:n},t4())}finally{A.p=a,o!==null&&s.types!==null&&(o.types=s.types),k.T=o}}function Th(){}function Eh(e,t,n,r){if(e.tag!==5)throw Error(i(476));wh(e,eg(e).queue,t,ye,n===null?Th:function(){return tg(e),n(r)})}function eg(e){var t=e.memoizedState;if(t!==null)return t;t={memoizedState:ye,baseState:ye,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:um,lastRenderedState:ye},next:null};var n={};return t.next={memoizedState:n,baseState:n,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:um,lastRenderedState:n},next:null},e.memoizedState=t,(e=e.alternate)!==null&&(e.memoizedState=t),t}function tg(e){var t=eg(e);t.next===null&&(t=e.alternate.memoizedState),cg(e,t.next.queue,{},t4())}function ng(){return L(_5)}function rg(){return am().memoizedState}function ig(){return am().memoizedState}function ag(e){for(var t=e.return;t!==null;){switch(t.tag){case 24:case 3:var n=t4();e=gf(n);var r=_f(t,e,n);r!==null&&(i4(r,t,n),vf(r,t,n)),t={cache:od()},e.payload=t;return}t=t.return}}function og(e,t,n){var r=t4();n={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null},ug(e)?dg(t,n):(n=tl(e,t,n,r))!==null&&(i4(n,e,r),fg(n,t,r))}function sg(e,t,n){cg(e,t,n,t4())}function cg(e,t,n,r){var i={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null};if(ug(e))dg(t,i);else{var a=e.alternate;if(e.lanes===0&&(a===null||a.lanes===0)&&(a=t.lastRenderedReducer)!==null)try{var o=t.lastRenderedState,s=a(o,n);if(i.hasEagerState=!0,i.eagerState=s,gs(s,o))return el(e,t,i,0),K===null&&Ec(),!1}catch{}if((n=tl(e,t,i,r))!==null)return i4(n,e,r),fg(n,t,r),!0}return!1}function lg(e,t,n,r){if(r={lane:2,revertLane:t6(),gesture:null,action:r,hasEagerState:!1,eagerState:null,next:null},ug(e)){if(t)throw Error(i(479))}else(t=tl(e,n,r,2))!==null&&i4(t,e,2)}function ug(e){var t=e.alternate;return e===B||t!==null&&t===B}function dg(e,t){gp=hp=!0;var n=e.pending;n===null?t.next=t:(t.next=n.next,n.next=t),e.pending=t}function fg(e,t,n){if(n&4194048){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,yn(e,n)}}var pg={readContext:L,use:cm,useCallback:Sp,useContext:Sp,useEffect:Sp,useImperativeHandle:Sp,useLayoutEffect:Sp,useInsertionEffect:Sp,useMemo:Sp,useReducer:Sp,useRef:Sp,useState:Sp,useDebugValue:Sp,useDeferredValue:Sp,useTransition:Sp,useSyncExternalStore:Sp,useId:Sp,useHostTransitionStatus:Sp,useFormState:Sp,useActionState:Sp,useOptimistic:Sp,useMemoCache:Sp,useCacheRefresh:Sp,useEffectEvent:Sp},mg={readContext:L,use:cm,useCallback:function(e,t){return im().memoizedState=[e,t===void 0?null:t],e},useContext:L,useEffect:dh,useImperativeHandle:function(e,t,n){n=n==null?null:n.concat([e]),lh(4194308,4,_h.bind(null,t,e),n)},useLayoutEffect:function(e,t){return lh(4194308,4,e,t)},useInsertionEffect:function(e,t){lh(4,2,e,t)},useMemo:function(e,t){var n=im();t=t===void 0?null:t;var r=e();if(_p){tn(!0);try{e()}finally{tn(!1)}}return n.memoizedState=[r,t],r},useReducer:function(e,t,n){var r=im();if(n!==void 0){var i=n(t);if(_p){tn(!0);try{n(t)}finally{tn(!1)}}}else i=t;return r.memoizedState=r.baseState=i,e={pending:null,lanes:0,dispatch:null,lastRenderedReducer:e,lastRenderedState:i},r.queue=e,e=e.dispatch=og.bind(null,B,e),[r.memoizedState,e]},useRef:function(e){var t=im();return e={current:e},t.memoizedState=e},useState:function(e){e=bm(e);var t=e.queue,n=sg.bind(null,B,t);return t.dispatch=n,[e.memoizedState,n]},useDebugValue:yh,useDeferredValue:function(e,t){return Sh(im(),e,t)},useTransition:function(){var e=bm(!1);return e=wh.bind(null,B,e.queue,!0,!1),im().memoizedState=e,[!1,e]},useSyncExternalStore:function(e,t,n){var r=B,a=im();if(I){if(n===void 0)throw Error(i(407));n=n()}else{if(n=t(),K===null)throw Error(i(349));J&127||hm(r,t,n)}a.memoizedState=n;var o={value:n,getSnapshot:t};return a.queue=o,dh(_m.bind(null,r,o,e),[e]),r.flags|=2048,sh(9,{destroy:void 0},gm.bind(null,r,o,n,t),null),n},useId:function(){var e=im(),t=K.identifierPrefix;if(I){var n=El,r=Tl;n=(r&~(1<<32-nn(r)-1)).toString(32)+n,t=`_`+t+`R_`+n,n=vp++,0<n&&(t+=`H`+n.toString(32)),t+=`_`}else n=xp++,t=`_`+t+`r_`+n.toString(32)+`_`;return e.memoizedState=t},useHostTransitionStatus:ng,useFormState:nh,useActionState:nh,useOptimistic:function(e){var t=im();t.memoizedState=t.baseState=e;var n={pending:null,lanes:0,dispatch:null,lastRenderedReducer:null,lastRenderedState:null};return t.queue=n,t=lg.bind(null,B,!0,n),n.dispatch=t,[e,t]},useMemoCache:lm,useCacheRefresh:function(){return im().memoizedState=ag.bind(null,B)},useEffectEvent:function(e){var t=im(),n={impl:e};return t.memoizedState=n,function(){if(G&2)throw Error(i(440));return n.impl.apply(void 0,arguments)}}},hg={readContext:L,use:cm,useCallback:bh,useContext:L,useEffect:fh,useImperativeHandle:vh,useInsertionEffect:hh,useLayoutEffect:gh,useMemo:xh,useReducer:dm,useRef:ch,useState:function(){return dm(um)},useDebugValue:yh,useDeferredValue:function(e,t){return Ch(am(),V.memoizedState,e,t)},useTransition:function(){var e=dm(um)[0],t=am().memoizedState;return[typeof e==`boolean`?e:sm(e),t]},useSyncExternalStore:mm,useId:rg,useHostTransitionStatus:ng,useFormState:rh,useActionState:rh,useOptimistic:function(e,t){return xm(am(),V,e,t)},useMemoCache:lm,useCacheRefresh:ig,useEffectEvent:mh},gg={readContext:L,use:cm,useCallback:bh,useContext:L,useEffect:fh,useImperativeHandle:vh,useInsertionEffect:hh,useLayoutEffect:gh,useMemo:xh,useReducer:pm,useRef:ch,useState:function(){return pm(um)},useDebugValue:yh,useDeferredValue:function(e,t){var n=am();return V===null?Sh(n,e,t):Ch(n,V.memoizedState,e,t)},useTransition:function(){var e=pm(um)[0],t=am().memoizedState;return[typeof e==`boolean`?e:sm(e),t]},useSyncExternalStore:mm,useId:rg,useHostTransitionStatus:ng,useFormState:oh,useActionState:oh,useOptimistic:function(e,t){var n=am();return V===null?(n.baseState=e,[e,n.queue.dispatch]):xm(n,V,e,t)},useMemoCache:lm,useCacheRefresh:ig,useEffectEvent:mh};function _g(e,t,n,r){t=e.memoizedState,n=n(r,t),n=n==null?t:w({},t,n),e.memoizedState=n,e.lanes===0&&(e.updateQueue.baseState=n)}var vg={enqueueSetState:function(e,t,n){e=e._reactInternals;var r=t4(),i=gf(r);i.payload=t,n!=null&&(i.callback=n),(t=_f(e,i,r))!==null&&(i4(t,e,r),vf(t,e,r))},enqueueReplaceState:function(e,t,n){e=e._reactInternals;var r=t4(),i=gf(r);i.tag=1,i.payload=t,n!=null&&(i.callback=n),(t=_f(e,i,r))!==null&&(i4(t,e,r),vf(t,e,r))},enqueueForceUpdate:function(e,t){e=e._reactInternals;var n=t4(),r=gf(n);r.tag=2,t!=null&&(r.callback=t),(t=_f(e,r,n))!==null&&(i4(t,e,n),vf(t,e,n))}};function yg(e,t,n,r,i,a,o){return typeof(e=e.stateNode).shouldComponentUpdate==`function`?e.shouldComponentUpdate(r,a,o):t.prototype&&t.prototype.isPureReactComponent?!_s(n,r)||!_s(i,a):!0}function bg(e,t,n,r){e=t.state,typeof t.componentWillReceiveProps==`function`&&t.componentWillReceiveProps(n,r),typeof t.UNSAFE_componentWillReceiveProps==`function`&&t.UNSAFE_componentWillReceiveProps(n,r),t.state!==e&&vg.enqueueReplaceState(t,t.state,null)}function xg(e,t){var n=t;if(`ref`in t)for(var r in n={},t)r!==`ref`&&(n[r]=t[r]);if(e=e.defaultProps)for(var i in n===t&&(n=w({},n)),e)n[i]===void 0&&(n[i]=e[i]);return n}function Sg(e){Sc(e)}function Cg(e){console.error(e)}function wg(e){Sc(e)}function Tg(e,t){try{(0,e.onUncaughtError)(t.value,{componentStack:t.stack})}catch(e){setTimeout(function(){throw e})}}function Eg(e,t,n){try{(0,e.onCaughtError)(n.value,{componentStack:n.stack,errorBoundary:t.tag===1?t.stateNode:null})}catch(e){setTimeout(function(){throw e})}}function e_(e,t,n){return n=gf(n),n.tag=3,n.payload={element:null},n.callback=function(){Tg(e,t)},n}function t_(e){return e=gf(e),e.tag=3,e}function n_(e,t,n,r){var i=n.type.getDerivedStateFromError;if(typeof i==`function`){var a=r.value;e.payload=function(){return i(a)},e.callback=function(){Eg(t,n,r)}}var o=n.stateNode;o!==null&&typeof o.componentDidCatch==`function`&&(e.callback=function(){Eg(t,n,r),typeof i!=`function`&&(g2===null?g2=new Set([this]):g2.add(this));var e=r.stack;this.componentDidCatch(r.value,{componentStack:e===null?``:e})})}function r_(e,t,n,r,a){if(n.flags|=32768,typeof r==`object`&&r&&typeof r.then==`function`){if((t=n.alternate)!==null&&wu(t,n,a,!0),(n=np.current)!==null){switch(n.tag){case 31:case 13:case 19:return rp===null?g4():n.alternate===null&&r2===0&&(r2=3),n.flags&=-257,n.flags|=65536,n.lanes=a,r===Td?n.flags|=16384:((t=n.updateQueue)===null?n.updateQueue=new Set([r]):t.add(r),u3(e,r,a)),!1;case 22:return n.flags|=65536,r===Td?n.flags|=16384:((t=n.updateQueue)===null?(t={transitions:null,markerInstances:null,retryQueue:new Set([r])},n.updateQueue=t):(n=t.retryQueue)===null?t.retryQueue=new Set([r]):n.add(r),u3(e,r,a)),!1}throw Error(i(435,n.tag))}return u3(e,r,a),g4(),!1}if(I)return(t=np.current)===null?(r!==lu&&(t=Error(i(423),{cause:r}),gu(_l(t,n))),e=e.current.alternate,e.flags|=65536,a&=-a,e.lanes|=a,r=_l(r,n),a=e_(e.stateNode,r,a),yf(e,a),r2!==4&&(r2=2)):(!(t.flags&65536)&&(t.flags|=256),t.flags|=65536,t.lanes=a,r!==lu&&(e=Error(i(422),{cause:r}),gu(_l(e,n)))),!1;var o=Error(i(520),{cause:r});if(o=_l(o,n),l2===null?l2=[o]:l2.push(o),r2!==4&&(r2=2),t===null)return!0;r=_l(r,n),n=t;do{switch(n.tag){case 3:return n.flags|=65536,e=a&-a,n.lanes|=e,e=e_(n.stateNode,r,e),yf(n,e),!1;case 1:if(t=n.type,o=n.stateNode,!(n.flags&128)&&(typeof t.getDerivedStateFromError==`function`||o!==null&&typeof o.componentDidCatch==`function`&&(g2===null||!g2.has(o))))return n.flags|=65536,a&=-a,n.lanes|=a,a=t_(a),n_(a,e,n,r),yf(n,a),!1;break;case 22:if(n.memoizedState!==null)return n.flags|=65536,!1}n=n.return}while(n!==null);return!1}var i_=Error(i(461)),a_=!1;function o_(e,t,n,r){t.child=e===null?ff(t,null,n,r):df(t,e.child,n,r)}function s_(e,t,n,r,i){n=n.render;var a=t.ref;if(`ref`in r){var o={};for(var s in r)s!==`ref`&&(o[s]=r[s])}else o=r;return Eu(t),r=wp(e,t,n,o,a,i),s=tm(),e!==null&&!a_?(nm(e,t,i),s1(e,t,i)):(I&&s&&nu(t),t.flags|=1,o_(e,t,r,i),t.child)}function c_(e,t,n,r,i){if(e===null){var a=n.type;return typeof a==`function`&&!cl(a)&&a.defaultProps===void 0&&n.compare===null?(t.tag=15,t.type=a,l_(e,t,a,r,i)):(e=dl(n.type,null,r,t,t.mode,i),e.ref=t.ref,e.return=t,t.child=e)}if(a=e.child,!c1(e,i)){var o=a.memoizedProps;if(n=n.compare,n=n===null?_s:n,n(o,r)&&e.ref===t.ref)return s1(e,t,i)}return t.flags|=1,e=ll(a,r),e.ref=t.ref,e.return=t,t.child=e}function l_(e,t,n,r,i){if(e!==null){var a=e.memoizedProps;if(_s(a,r)&&e.ref===t.ref){if(a_=!1,t.pendingProps=r=a,c1(e,i))e.flags&131072&&(a_=!0);else return t.lanes=e.lanes,s1(e,t,i)}}return g_(e,t,n,r,i)}function u_(e,t,n,r){var i=r.children,a=e===null?null:e.memoizedState;if(e===null&&t.stateNode===null&&(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),r.mode===`hidden`){if(t.flags&128){if(a=a===null?n:a.baseLanes|n,e!==null){for(r=t.child=e.child,i=0;r!==null;)i=i|r.lanes|r.childLanes,r=r.sibling;r=i&~a}else r=0,t.child=null;return f_(e,t,a,n,r)}if(n&536870912)t.memoizedState={baseLanes:0,cachePool:null},e!==null&&bd(t,a===null?null:a.cachePool),a===null?z():ep(t,a),op(t);else return r=t.lanes=536870912,f_(e,t,a===null?n:a.baseLanes|n,n,r)}else a===null?(e!==null&&bd(t,null),z(),sp()):(bd(t,a.cachePool),ep(t,a),sp(),t.memoizedState=null);return o_(e,t,i,n),t.child}function d_(e,t){return e!==null&&e.tag===22||t.stateNode!==null||(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),t.sibling}function f_(e,t,n,r,i){var a=yd();return a=a===null?null:{parent:ad._currentValue,pool:a},t.memoizedState={baseLanes:n,cachePool:a},e!==null&&bd(t,null),z(),op(t),e!==null&&wu(e,t,r,!0),t.childLanes=i,null}function H(e,t){return t=T_({mode:t.mode,children:t.children},e.mode),t.ref=e.ref,e.child=t,t.return=e,t}function p_(e,t,n){return df(t,e.child,null,n),e=H(t,t.pendingProps),e.flags|=2,cp(t),t.memoizedState=null,e}function m_(e,t,n){var r=t.pendingProps,a=!!(t.flags&128);if(t.flags&=-129,e===null){if(I){if(r.mode===`hidden`)return e=H(t,r),t.lanes=536870912,e.memoizedState={baseLanes:0,cachePool:null},d_(null,e);if(ap(t),(e=ou)?(e=T8(e,cu),(e=e!==null&&e.data===`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:wl===null?null:{id:Tl,overflow:El},retryLane:536870912,hydrationErrors:null},n=ml(e),n.return=t,t.child=n,au=t,ou=null)):e=null,e===null)throw uu(t);return t.lanes=536870912,null}return H(t,r)}var o=e.memoizedState;if(o!==null){var s=o.dehydrated;if(ap(t),a){if(t.flags&256)t.flags&=-257,t=p_(e,t,n);else if(t.memoizedState!==null)t.child=e.child,t.flags|=128,t=null;else throw Error(i(558))}else if(a_||wu(e,t,n,!1),a=(n&e.childLanes)!==0,a_||a){if(Tf.current===null){if((r=K)!==null&&(s=bn(r,n))!==0&&s!==o.retryLane)throw o.retryLane=s,nl(e,s),i4(r,e,s),i_;g4()}t=p_(e,t,n)}else e=o.treeContext,ou=nx(s.nextSibling),au=t,I=!0,su=null,cu=!1,e!==null&&iu(t,e),t=H(t,r),t.flags|=0x8001000;return t}return e=ll(e.child,{mode:r.mode,children:r.children}),e.ref=t.ref,t.child=e,e.return=t,e}function h_(e,t){var n=t.ref;if(n===null)e!==null&&e.ref!==null&&(t.flags|=4194816);else{if(typeof n!=`function`&&typeof n!=`object`)throw Error(i(284));(e===null||e.ref!==n)&&(t.flags|=4194816)}}function g_(e,t,n,r,i){return Eu(t),n=wp(e,t,n,r,void 0,i),r=tm(),e!==null&&!a_?(nm(e,t,i),s1(e,t,i)):(I&&r&&nu(t),t.flags|=1,o_(e,t,n,i),t.child)}function __(e,t,n,r,i,a){return Eu(t),t.updateQueue=null,n=Ep(t,r,n,i),Tp(e),r=tm(),e!==null&&!a_?(nm(e,t,a),s1(e,t,a)):(I&&r&&nu(t),t.flags|=1,o_(e,t,n,a),t.child)}function v_(e,t,n,r,i){if(Eu(t),t.stateNode===null){var a=al,o=n.contextType;typeof o==`object`&&o&&(a=L(o)),a=new n(r,a),t.memoizedState=a.state!==null&&a.state!==void 0?a.state:null,a.updater=vg,t.stateNode=a,a._reactInternals=t,a=t.stateNode,a.props=r,a.state=t.memoizedState,a.refs={},mf(t),o=n.contextType,a.context=typeof o==`object`&&o?L(o):al,a.state=t.memoizedState,typeof(o=n.getDerivedStateFromProps)==`function`&&(_g(t,n,o,r),a.state=t.memoizedState),typeof n.getDerivedStateFromProps==`function`||typeof a.getSnapshotBeforeUpdate==`function`||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(o=a.state,typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount(),o!==a.state&&vg.enqueueReplaceState(a,a.state,null),Sf(t,r,a,i),xf(),a.state=t.memoizedState),typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!0}else if(e===null){a=t.stateNode;var s=t.memoizedProps,c=xg(n,s);a.props=c;var l=a.context,u=n.contextType;o=al,typeof u==`object`&&u&&(o=L(u));var d=n.getDerivedStateFromProps;u=typeof d==`function`||typeof a.getSnapshotBeforeUpdate==`function`,s=t.pendingProps!==s,u||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(s||l!==o)&&bg(t,a,r,o),pf=!1;var f=t.memoizedState;a.state=f,Sf(t,r,a,i),xf(),l=t.memoizedState,s||f!==l||pf?(typeof d==`function`&&(_g(t,n,d,r),l=t.memoizedState),(c=pf||yg(t,n,c,r,f,l,o))?(u||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount()),typeof a.componentDidMount==`function`&&(t.flags|=4194308)):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),t.memoizedProps=r,t.memoizedState=l),a.props=r,a.state=l,a.context=o,r=c):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!1)}else{a=t.stateNode,hf(e,t),o=t.memoizedProps,u=xg(n,o),a.props=u,d=t.pendingProps,f=a.context,l=n.contextType,c=al,typeof l==`object`&&l&&(c=L(l)),s=n.getDerivedStateFromProps,(l=typeof s==`function`||typeof a.getSnapshotBeforeUpdate==`function`)||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(o!==d||f!==c)&&bg(t,a,r,c),pf=!1,f=t.memoizedState,a.state=f,Sf(t,r,a,i),xf();var p=t.memoizedState;o!==d||f!==p||pf||e!==null&&e.dependencies!==null&&Tu(e.dependencies)?(typeof s==`function`&&(_g(t,n,s,r),p=t.memoizedState),(u=pf||yg(t,n,u,r,f,p,c)||e!==null&&e.dependencies!==null&&Tu(e.dependencies))?(l||typeof a.UNSAFE_componentWillUpdate!=`function`&&typeof a.componentWillUpdate!=`function`||(typeof a.componentWillUpdate==`function`&&a.componentWillUpdate(r,p,c),typeof a.UNSAFE_componentWillUpdate==`function`&&a.UNSAFE_componentWillUpdate(r,p,c)),typeof a.componentDidUpdate==`function`&&(t.flags|=4),typeof a.getSnapshotBeforeUpdate==`function`&&(t.flags|=1024)):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),t.memoizedProps=r,t.memoizedState=p),a.props=r,a.state=p,a.context=c,r=u):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),r=!1)}return a=r,h_(e,t),r=!!(t.flags&128),a||r?(a=t.stateNode,n=r&&typeof n.getDerivedStateFromError!=`function`?null:a.render(),t.flags|=1,e!==null&&r?(t.child=df(t,e.child,null,i),t.child=df(t,null,n,i)):o_(e,t,n,i),t.memoizedState=a.state,e=t.child):e=s1(e,t,i),e}function y_(e,t,n,r){return mu(),t.flags|=256,o_(e,t,n,r),t.child}var b_={dehydrated:null,treeContext:null,retryLane:0,hydrationErrors:null};function x_(e){return{baseLanes:e,cachePool:xd()}}function S_(e,t,n){return e=e===null?0:e.childLanes&~n,t&&(e|=s2),e}function C_(e,t,n){var r=t.pendingProps,i=!1,a=!!(t.flags&128),o;if((o=a)||(o=e!==null&&e.memoizedState===null?!1:!!(lp.current&2)),o&&(i=!0,t.flags&=-129),o=!!(t.flags&32),t.flags&=-33,e===null){if(I){if(i?ip(t):sp(),(e=ou)?(e=T8(e,cu),(e=e!==null&&e.data!==`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:wl===null?null:{id:Tl,overflow:El},retryLane:536870912,hydrationErrors:null},n=ml(e),n.return=t,t.child=n,au=t,ou=null)):e=null,e===null)throw uu(t);return t.lanes=ex(e)?32:536870912,null}return a=r.children,r=r.fallback,i?(sp(),i=t.mode,a=T_({mode:`hidden`,children:a},i),r=fl(r,i,n,null),a.return=t,r.return=t,a.sibling=r,t.child=a,r=t.child,r.memoizedState=x_(n),r.childLanes=S_(e,o,n),t.memoizedState=b_,d_(null,r)):(ip(t),w_(t,a))}var s=e.memoizedState;if(s!==null){var c=s.dehydrated;if(c!==null)return e1(e,t,a,o,r,c,s,n)}return i?(sp(),i=r.fallback,a=t.mode,s=e.child,c=s.sibling,r=ll(s,{mode:`hidden`,children:r.children}),r.subtreeFlags=s.subtreeFlags&0x47f00000,c===null?(i=fl(i,a,n,null),i.flags|=2):i=ll(c,i),i.return=t,r.return=t,r.sibling=i,t.child=r,d_(null,r),r=t.child,(i=e.child.memoizedState)===null?i=x_(n):((a=i.cachePool)===null?a=xd():(s=ad._currentValue,a=a.parent===s?a:{parent:s,pool:s}),i={baseLanes:i.baseLanes|n,cachePool:a}),r.memoizedState=i,r.childLanes=S_(e,o,n),t.memoizedState=b_,d_(e.child,r)):(ip(t),n=e.child,e=n.sibling,n=ll(n,{mode:`visible`,children:r.children}),n.return=t,n.sibling=null,e!==null&&((o=t.deletions)===null?(t.deletions=[e],t.flags|=16):o.push(e)),t.child=n,t.memoizedState=null,n)}function w_(e,t){return t=T_({mode:`visible`,children:t},e.mode),t.return=e,e.child=t}function T_(e,t){return e=sl(22,e,null,t),e.lanes=0,e}function E_(e,t,n){return df(t,e.child,null,n),e=w_(t,t.pendingProps.children),e.flags|=2,t.memoizedState=null,e}function e1(e,t,n,r,a,o,s,c){if(n)return t.flags&256?(ip(t),t.flags&=-257,E_(e,t,c)):t.memoizedState===null?(sp(),o=a.fallback,s=t.mode,a=T_({mode:`visible`,children:a.children},s),o=fl(o,s,c,null),o.flags|=2,a.return=t,o.return=t,a.sibling=o,t.child=a,df(t,e.child,null,c),a=t.child,a.memoizedState=x_(c),a.childLanes=S_(e,r,c),t.memoizedState=b_,d_(null,a)):(sp(),t.child=e.child,t.flags|=128,null);if(ip(t),ex(o)){if(r=o.nextSibling&&o.nextSibling.dataset)var l=r.dgst;return(r=l)!==``&&(a=Error(i(419)),a.stack=``,a.digest=r,gu({value:a,source:null,stack:null})),E_(e,t,c)}if(a_||wu(e,t,c,!1),r=(c&e.childLanes)!==0,a_||r){if(Tf.current!==null)return E_(e,t,c);if((r=K)!==null&&(a=bn(r,c))!==0&&a!==s.retryLane)throw s.retryLane=a,nl(e,a),i4(r,e,a),i_;return E8(o)||g4(),E_(e,t,c)}return E8(o)?(t.flags|=192,t.child=e.child,null):(e=s.treeContext,ou=nx(o.nextSibling),au=t,I=!0,su=null,cu=!1,e!==null&&iu(t,e),t=w_(t,a.children),t.flags|=0x8001000,t)}function t1(e,t,n){e.lanes|=t;var r=e.alternate;r!==null&&(r.lanes|=t),Su(e.return,t,n)}function n1(e){for(var t=null;e!==null;){var n=e.alternate;n!==null&&fp(n)===null&&(t=e),e=e.sibling}return t}function r1(e,t,n,r,i,a){var o=e.memoizedState;o===null?e.memoizedState={isBackwards:t,rendering:null,renderingStartTime:0,last:r,tail:n,tailMode:i,treeForkCount:a}:(o.isBackwards=t,o.rendering=null,o.renderingStartTime=0,o.last=r,o.tail=n,o.tailMode=i,o.treeForkCount=a)}function i1(e){var t=e.child;for(e.child=null;t!==null;){var n=t.sibling;t.sibling=e.child,e.child=t,t=n}}function a1(e,t,n){var r=t.pendingProps,i=r.revealOrder,a=r.tail;r=r.children;var o=lp.current;if(t.flags&128)return up(t,o),null;var s=!!(o&2);if(s?(o=o&1|2,t.flags|=128):o&=1,up(t,o),i===`backwards`&&e!==null?(i1(e),o_(e,t,r,n),i1(e)):o_(e,t,r,n),r=I?xl:0,!s&&e!==null&&e.flags&128)e:for(e=t.child;e!==null;){if(e.tag===13)e.memoizedState!==null&&t1(e,n,t);else if(e.tag===19)t1(e,n,t);else if(e.child!==null){e.child.return=e,e=e.child;continue}if(e===t)break;for(;e.sibling===null;){if(e.return===null||e.return===t)break e;e=e.return}e.sibling.return=e.return,e=e.sibling}switch(i){case`backwards`:(n=n1(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null,i1(t)),r1(t,!0,i,null,a,r);break;case`unstable_legacy-backwards`:for(n=null,i=t.child,t.child=null;i!==null;){if((e=i.alternate)!==null&&fp(e)===null){t.child=i;break}e=i.sibling,i.sibling=n,n=i,i=e}r1(t,!0,n,null,a,r);break;case`together`:r1(t,!1,null,null,void 0,r);break;case`independent`:t.memoizedState=null;break;default:(n=n1(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null),r1(t,!1,i,n,a,r)}return t.child}function o1(e,t,n){var r=t.pendingProps;return bu(t,t.type,r.value),o_(e,t,r.children,n),t.child}function s1(e,t,n){if(e!==null&&(t.dependencies=e.dependencies),i2|=t.lanes,(n&t.childLanes)===0){if(e!==null){if(wu(e,t,n,!1),(n&t.childLanes)===0)return null}else return null}if(e!==null&&t.child!==e.child)throw Error(i(153));if(t.child!==null){for(e=t.child,n=ll(e,e.pendingProps),t.child=n,n.return=t;e.sibling!==null;)e=e.sibling,n=n.sibling=ll(e,e.pendingProps),n.return=t;n.sibling=null}return t.child}function c1(e,t){return(e.lanes&t)!==0||!!((e=e.dependencies)!==null&&Tu(e))}function l1(e,t,n){switch(t.tag){case 3:tt(t,t.stateNode.containerInfo),bu(t,ad,e.memoizedState.cache),mu();break;case 27:case 5:rt(t);break;case 4:tt(t,t.stateNode.containerInfo);break;case 10:bu(t,t.type,t.memoizedProps.value);break;case 31:if(t.memoizedState!==null)return t.flags|=128,ap(t),null;break;case 13:var r=t.memoizedState;if(r!==null){if(r.dehydrated!==null)return ip(t),t.flags|=128,null;r=wu(e,t,n,!1);var i=t.child.childLanes;return r||(n&i)!==0?C_(e,t,n):(ip(t),(e=s1(e,t,n))===null?null:e.sibling)}ip(t);break;case 19:if(t.flags&128)return a1(e,t,n);if(i=!!(e.flags&128),r=(n&t.childLanes)!==0,r||=(wu(e,t,n,!1),(n&t.childLanes)!==0),i){if(r)return a1(e,t,n);t.flags|=128}if((i=t.memoizedState)!==null&&(i.rendering=null,i.tail=null,i.lastEffect=null),up(t,lp.current),r)break;return null;case 22:return t.lanes=0,u_(e,t,n,t.pendingProps);case 24:bu(t,ad,e.memoizedState.cache)}return s1(e,t,n)}function u1(e,t,n){if(e!==null){if(e.memoizedProps!==t.pendingProps)a_=!0;else{if(!c1(e,n)&&!(t.flags&128))return a_=!1,l1(e,t,n);a_=!!(e.flags&131072)}}else a_=!1,I&&t.flags&1048576&&tu(t,xl,t.index);switch(t.lanes=0,t.tag){case 16:e:{var r=t.pendingProps;if(e=ef(t.elementType),t.type=e,typeof e==`function`)cl(e)?(r=xg(e,r),t.tag=1,t=v_(null,t,e,r,n)):(t.tag=0,t=g_(null,t,e,r,n));else{if(e!=null){var a=e.$$typeof;if(a===O){t.tag=11,t=s_(null,t,e,r,n);break e}if(a===se){t.tag=14,t=c_(null,t,e,r,n);break e}if(a===ie){t.tag=10,t.type=e,t=o1(null,t,n);break e}}throw t=_e(e)||e,Error(i(306,t,``))}}return t;case 0:return g_(e,t,t.type,t.pendingProps,n);case 1:return r=t.type,a=xg(r,t.pendingProps),v_(e,t,r,a,n);case 3:e:{if(tt(t,t.stateNode.containerInfo),e===null)throw Error(i(387));r=t.pendingProps;var o=t.memoizedState;a=o.element,hf(e,t),Sf(t,r,null,n);var s=t.memoizedState;if(r=s.cache,bu(t,ad,r),r!==o.cache&&Cu(t,[ad],n,!0),xf(),r=s.element,o.isDehydrated){if(o={element:r,isDehydrated:!1,cache:s.cache},t.updateQueue.baseState=o,t.memoizedState=o,t.flags&256){t=y_(e,t,r,n);break e}if(r!==a){a=_l(Error(i(424)),t),gu(a),t=y_(e,t,r,n);break e}for(e=(e=t.stateNode.containerInfo).nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,ou=nx(e.firstChild),au=t,I=!0,su=null,cu=!0,n=ff(t,null,r,n),t.child=n;n;)n.flags=n.flags&-3|0x8001000,n=n.sibling}else{if(mu(),r===a){t=s1(e,t,n);break e}o_(e,t,r,n)}t=t.child}return t;case 26:return h_(e,t),e===null?(n=gx(t.type,null,t.pendingProps,null))?t.memoizedState=n:I||(t.stateNode=ob(t.type,t.pendingProps,Ee.current,t)):t.memoizedState=gx(t.type,e.memoizedProps,t.pendingProps,e.memoizedState),null;case 27:return rt(t),e===null&&I&&(r=t.stateNode=sx(t.type,t.pendingProps,Ee.current),au=t,cu=!0,a=ou,hb(t.type)?(rx=a,ou=nx(r.firstChild)):ou=a),o_(e,t,t.pendingProps.children,n),h_(e,t),e===null&&(t.flags|=4194304),t.child;case 5:return e===null&&I&&((a=r=ou)&&((r=C8(r,t.type,t.pendingProps,cu))===null?a=!1:(t.stateNode=r,au=t,ou=nx(r.firstChild),cu=!1,a=!0)),a||uu(t)),rt(t),a=t.type,o=t.pendingProps,s=e===null?null:e.memoizedProps,r=o.children,sb(a,o)?r=null:s!==null&&sb(a,s)&&(t.flags|=32),t.memoizedState!==null&&(a=wp(e,t,em,null,null,n),_5._currentValue=a),h_(e,t),o_(e,t,r,n),t.child;case 6:return e===null&&I&&((e=n=ou)&&((n=w8(n,t.pendingProps,cu))===null?e=!1:(t.stateNode=n,au=t,ou=null,e=!0)),e||uu(t)),null;case 13:return C_(e,t,n);case 4:return tt(t,t.stateNode.containerInfo),r=t.pendingProps,e===null?t.child=df(t,null,r,n):o_(e,t,r,n),t.child;case 11:return s_(e,t,t.type,t.pendingProps,n);case 7:return r=t.pendingProps,h_(e,t),o_(e,t,r,n),t.child;case 8:case 12:return o_(e,t,t.pendingProps.children,n),t.child;case 10:return o1(e,t,n);case 9:return a=t.type._context,r=t.pendingProps.children,Eu(t),a=L(a),r=r(a),t.flags|=1,o_(e,t,r,n),t.child;case 14:return c_(e,t,t.type,t.pendingProps,n);case 15:return l_(e,t,t.type,t.pendingProps,n);case 19:return a1(e,t,n);case 31:return m_(e,t,n);case 22:return u_(e,t,n,t.pendingProps);case 24:return Eu(t),r=L(ad),e===null?((a=yd())===null&&(a=K,o=od(),a.pooledCache=o,o.refCount++,o!==null&&(a.pooledCacheLanes|=n),a=o),t.memoizedState={parent:r,cache:a},mf(t),bu(t,ad,a)):((e.lanes&n)!==0&&(hf(e,t),Sf(t,null,null,n),xf()),a=e.memoizedState,o=t.memoizedState,a.parent===r?(r=o.cache,bu(t,ad,r),r!==a.cache&&Cu(t,[ad],n,!0)):(a={parent:r,cache:r},t.memoizedState=a,t.lanes===0&&(t.memoizedState=t.updateQueue.baseState=a),bu(t,ad,r))),o_(e,t,t.pendingProps.children,n),t.child;case 30:return t.stateNode===null&&(t.stateNode={autoName:null,paired:null,clones:null,ref:null}),(r=t.pendingProps).name!=null&&r.name!==`auto`?t.flags|=e===null?18882560:18874368:I&&nu(t),e!==null&&e.memoizedProps.name!==r.name?t.flags|=4194816:h_(e,t),o_(e,t,r.children,n),t.child;case 29:throw t.pendingProps}throw Error(i(156,t.tag))}function d1(e){e.flags|=4}function f1(e,t,n,r,i){var a;if((a=!!(e.mode&32))&&(a=n===null?i5(t,r):i5(t,r)&&(r.src!==n.src||r.srcSet!==n.srcSet)),a){if(e.flags|=16777216,(i&335544128)===i){if(e.stateNode.complete)e.flags|=8192;else if(p4())e.flags|=8192;else throw tf=Td,Cd}}else e.flags&=-16777217}function p1(e,t){if(t.type!==`stylesheet`||t.state.loading&4)e.flags&=-16777217;else if(e.flags|=16777216,!a5(t)){if(p4())e.flags|=8192;else throw tf=Td,Cd}}function m1(e,t){t!==null&&(e.flags|=4),e.flags&16384&&(t=e.tag===22?536870912:mn(),e.lanes|=t,c2|=t)}function h1(e,t){if(!I)switch(e.tailMode){case`visible`:break;case`collapsed`:for(var n=e.tail,r=null;n!==null;)n.alternate!==null&&(r=n),n=n.sibling;r===null?t||e.tail===null?e.tail=null:e.tail.sibling=null:r.sibling=null;break;default:for(t=e.tail,n=null;t!==null;)t.alternate!==null&&(n=t),t=t.sibling;n===null?e.tail=null:n.sibling=null}}function g1(e){var t=e.alternate!==null&&e.alternate.child===e.child,n=0,r=0;if(t)for(var i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags&0x47f00000,r|=i.flags&0x47f00000,i.return=e,i=i.sibling;else for(i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags,r|=i.flags,i.return=e,i=i.sibling;return e.subtreeFlags|=r,e.childLanes=n,t}function _1(e,t,n){var r=t.pendingProps;switch(ru(t),t.tag){case 16:case 15:case 0:case 11:case 7:case 8:case 12:case 9:case 14:case 1:return g1(t),null;case 3:return n=t.stateNode,r=null,e!==null&&(r=e.memoizedState.cache),t.memoizedState.cache!==r&&(t.flags|=2048),xu(ad),nt(),n.pendingContext&&(n.context=n.pendingContext,n.pendingContext=null),(e===null||e.child===null)&&(pu(t)?d1(t):e===null||e.memoizedState.isDehydrated&&!(t.flags&256)||(t.flags|=1024,hu())),g1(t),null;case 26:var a=t.type,o=t.memoizedState;return e===null?(d1(t),o===null?(g1(t),f1(t,a,null,r,n)):(g1(t),p1(t,o))):o?o===e.memoizedState?(g1(t),t.flags&=-16777217):(d1(t),g1(t),p1(t,o)):((e=e.memoizedProps)!==r&&d1(t),g1(t),f1(t,a,e,r,n)),null;case 27:if(it(t),n=Ee.current,a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&d1(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return g1(t),t.subtreeFlags&=-33554433,null}e=we.current,pu(t)?du(t,e):(e=sx(a,r,n),t.stateNode=e,d1(t))}return g1(t),t.subtreeFlags&=-33554433,null;case 5:if(it(t),a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&d1(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return g1(t),t.subtreeFlags&=-33554433,null}if(o=we.current,pu(t))du(t,o);else{var s=rb(Ee.current);switch(o){case 1:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case 2:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;default:switch(a){case`svg`:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case`math`:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;case`script`:o=s.createElement(`div`),o.innerHTML=`<script><\/script>`,o=o.removeChild(o.firstChild);break;case`select`:o=typeof r.is==`string`?s.createElement(`select`,{is:r.is}):s.createElement(`select`),r.multiple?o.multiple=!0:r.size&&(o.size=r.size);break;default:o=typeof r.is==`string`?s.createElement(a,{is:r.is}):s.createElement(a)}}o[Tn]=t,o[En]=r;e:for(s=t.child;s!==null;){if(s.tag===5||s.tag===6)o.appendChild(s.stateNode);else if(s.tag!==4&&s.tag!==27&&s.child!==null){s.child.return=s,s=s.child;continue}if(s===t)break;for(;s.sibling===null;){if(s.return===null||s.return===t)break e;s=s.return}s.sibling.return=s.return,s=s.sibling}switch(t.stateNode=o,C6(o,a,r),a){case`button`:case`input`:case`select`:case`textarea`:r=!!r.autoFocus;break;case`img`:r=!0;break;default:r=!1}r&&d1(t)}}return g1(t),t.subtreeFlags&=-33554433,f1(t,t.type,e===null?null:e.memoizedProps,t.pendingProps,n),null;case 6:if(e&&t.stateNode!=null)e.memoizedProps!==r&&d1(t);else{if(typeof r!=`string`&&t.stateNode===null)throw Error(i(166));if(e=Ee.current,pu(t)){if(e=t.stateNode,n=t.memoizedProps,r=null,(a=au)!==null)switch(a.tag){case 27:case 5:r=a.memoizedProps}e[Tn]=t,(e=!!(e.nodeValue===n||r!==null&&!0===r.suppressHydrationWarning||x6(e.nodeValue,n)))||uu(t,!0)}else e=rb(e).createTextNode(r),e[Tn]=t,t.stateNode=e}return g1(t),null;case 31:if(n=t.memoizedState,e===null||e.memoizedState!==null){if(r=pu(t),n!==null){if(e===null){if(!r)throw Error(i(318));if(e=t.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(557));e[Tn]=t}else mu(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;g1(t),e=!1}else n=hu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=n),e=!0;if(!e)return t.flags&256?(cp(t),t):(cp(t),null);if(t.flags&128)throw Error(i(558))}return g1(t),null;case 13:if(r=t.memoizedState,e===null||e.memoizedState!==null&&e.memoizedState.dehydrated!==null){if(a=pu(t),r!==null&&r.dehydrated!==null){if(e===null){if(!a)throw Error(i(318));if(a=t.memoizedState,!(a=a===null?null:a.dehydrated))throw Error(i(317));a[Tn]=t}else mu(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;g1(t),a=!1}else a=hu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=a),a=!0;if(!a)return t.flags&256?(cp(t),t):(cp(t),null)}return cp(t),t.flags&128?(t.lanes=n,t):(n=r!==null,e=e!==null&&e.memoizedState!==null,n&&(r=t.child,a=null,r.alternate!==null&&r.alternate.memoizedState!==null&&r.alternate.memoizedState.cachePool!==null&&(a=r.alternate.memoizedState.cachePool.pool),o=null,r.memoizedState!==null&&r.memoizedState.cachePool!==null&&(o=r.memoizedState.cachePool.pool),o!==a&&(r.flags|=2048)),n!==e&&n&&(t.child.flags|=8192),m1(t,t.updateQueue),g1(t),null);case 4:return nt(),e===null&&d6(t.stateNode.containerInfo),t.flags|=67108864,g1(t),null;case 10:return xu(t.type),g1(t),null;case 19:if(dp(t),(r=t.memoizedState)===null)return g1(t),null;if(a=!!(t.flags&128),(o=r.rendering)===null){if(a)h1(r,!1);else{if(r2!==0||e!==null&&e.flags&128)for(e=t.child;e!==null;){if((o=fp(e))!==null){for(t.flags|=128,h1(r,!1),e=o.updateQueue,t.updateQueue=e,m1(t,e),t.subtreeFlags=0,e=n,n=t.child;n!==null;)ul(n,e),n=n.sibling;return up(t,lp.current&1|2),I&&eu(t,r.treeForkCount),t.child}e=e.sibling}r.tail!==null&&_t()>m2&&(t.flags|=128,a=!0,h1(r,!1),t.lanes=4194304)}}else{if(!a){if((e=fp(o))!==null){if(t.flags|=128,a=!0,e=e.updateQueue,t.updateQueue=e,m1(t,e),h1(r,!0),r.tail===null&&r.tailMode!==`collapsed`&&r.tailMode!==`visible`&&!o.alternate&&!I)return g1(t),null}else 2*_t()-r.renderingStartTime>m2&&n!==536870912&&(t.flags|=128,a=!0,h1(r,!1),t.lanes=4194304)}r.isBackwards?(o.sibling=t.child,t.child=o):((e=r.last)===null?t.child=o:e.sibling=o,r.last=o)}if(r.tail!==null){e=r.tail;e:{for(n=e;n!==null;){if(n.alternate!==null){n=!1;break e}n=n.sibling}n=!0}return r.rendering=e,r.tail=e.sibling,r.renderingStartTime=_t(),e.sibling=null,o=lp.current,o=a?o&1|2:o&1,r.tailMode===`visible`||r.tailMode===`collapsed`||!n||I?up(t,o):(n=o,j(np,t),j(lp,n),rp===null&&(rp=t)),I&&eu(t,r.treeForkCount),e}return g1(t),null;case 22:case 23:return cp(t),tp(),r=t.memoizedState!==null,e===null?r&&(t.flags|=8192):e.memoizedState!==null!==r&&(t.flags|=8192),r?n&536870912&&!(t.flags&128)&&(g1(t),t.subtreeFlags&6&&(t.flags|=8192)):g1(t),(n=t.updateQueue)!==null&&m1(t,n.retryQueue),n=null,e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),r=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(r=t.memoizedState.cachePool.pool),r!==n&&(t.flags|=2048),e!==null&&Ce(vd),null;case 24:return n=null,e!==null&&(n=e.memoizedState.cache),t.memoizedState.cache!==n&&(t.flags|=2048),xu(ad),g1(t),null;case 25:return null;case 30:return t.flags|=33554432,g1(t),null}throw Error(i(156,t.tag))}function v1(e,t){switch(ru(t),t.tag){case 1:return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 3:return xu(ad),nt(),(e=t.flags)&65536&&!(e&128)?(t.flags=e&-65537|128,t):null;case 26:case 27:case 5:return it(t),null;case 31:if(t.memoizedState!==null){if(cp(t),t.alternate===null)throw Error(i(340));mu()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 13:if(cp(t),(e=t.memoizedState)!==null&&e.dehydrated!==null){if(t.alternate===null)throw Error(i(340));mu()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 19:return dp(t),(e=t.flags)&65536?(t.flags=e&-65537|128,(e=t.memoizedState)!==null&&(e.rendering=null,e.tail=null),t.flags|=4,t):null;case 4:return nt(),null;case 10:return xu(t.type),null;case 22:case 23:return cp(t),tp(),e!==null&&Ce(vd),(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 24:return xu(ad),null;default:return null}}function y1(e,t){switch(ru(t),t.tag){case 3:xu(ad),nt();break;case 26:case 27:case 5:it(t);break;case 4:nt();break;case 31:t.memoizedState!==null&&cp(t);break;case 13:cp(t);break;case 19:dp(t);break;case 10:xu(t.type);break;case 22:case 23:cp(t),tp(),e!==null&&Ce(vd);break;case 24:xu(ad)}}function b1(e,t){try{var n=t.updateQueue,r=n===null?null:n.lastEffect;if(r!==null){var i=r.next;n=i;do{if((n.tag&e)===e){r=void 0;var a=n.create,o=n.inst;r=a(),o.destroy=r}n=n.next}while(n!==i)}}catch(e){Z(t,t.return,e)}}function x1(e,t,n){try{var r=t.updateQueue,i=r===null?null:r.lastEffect;if(i!==null){var a=i.next;r=a;do{if((r.tag&e)===e){var o=r.inst,s=o.destroy;if(s!==void 0){o.destroy=void 0,i=t;var c=n,l=s;try{l()}catch(e){Z(i,c,e)}}}r=r.next}while(r!==a)}}catch(e){Z(t,t.return,e)}}function S1(e){var t=e.updateQueue;if(t!==null){var n=e.stateNode;try{wf(t,n)}catch(t){Z(e,e.return,t)}}}function C1(e,t,n){n.props=xg(e.type,e.memoizedProps),n.state=e.memoizedState;try{n.componentWillUnmount()}catch(n){Z(e,t,n)}}function w1(e,t){try{var n=e.ref;if(n!==null){switch(e.tag){case 26:case 27:case 5:var r=e.stateNode;break;case 30:var i=e.stateNode,a=yc(e.memoizedProps,i);(i.ref===null||i.ref.name!==a)&&(i.ref=e8(a)),r=i.ref;break;case 7:if(e.stateNode===null){var o=new t8(e);f(e.child,!1,v8,o,void 0,void 0),e.stateNode=o}r=e.stateNode;break;default:r=e.stateNode}typeof n==`function`?e.refCleanup=n(r):n.current=r}}catch(n){Z(e,t,n)}}function T1(e,t){var n=e.ref,r=e.refCleanup;if(n!==null){if(typeof r==`function`)try{r()}catch(n){Z(e,t,n)}finally{e.refCleanup=null,(e=e.alternate)!=null&&(e.refCleanup=null)}else if(typeof n==`function`)try{n(null)}catch(n){Z(e,t,n)}else n.current=null}}function E1(e,t){if((e.tag===5||e.tag===27||e.tag===6)&&e.alternate===null&&t!==null)for(var n=0;n<t.length;n++)b8(e.stateNode,t[n])}function e0(e){for(var t=e.return;t!==null&&(r0(t)&&b8(e.stateNode,t.stateNode),!n0(t));)t=t.return}function t0(e){for(var t=e.return;t!==null&&(r0(t)&&x8(e.stateNode,t.stateNode),!n0(t));)t=t.return}function n0(e){return e.tag===5||e.tag===3||e.tag===27}function r0(e){return e&&e.tag===7&&e.stateNode!==null}function i0(e){var t=e.type,n=e.memoizedProps,r=e.stateNode;try{switch(t){case`button`:case`input`:case`select`:case`textarea`:n.autoFocus&&r.focus();break;case`img`:n.src?r.src=n.src:n.srcSet&&(r.srcset=n.srcSet)}}catch(t){Z(e,e.return,t)}}function a0(e,t,n){try{var r=e.stateNode;T6(r,e.type,n,t),r[En]=t}catch(t){Z(e,e.return,t)}}function o0(e){return e.tag===5||e.tag===3||e.tag===26||e.tag===27&&hb(e.type)||e.tag===4}function s0(e){e:for(;;){for(;e.sibling===null;){if(e.return===null||o0(e.return))return null;e=e.return}for(e.sibling.return=e.return,e=e.sibling;e.tag!==5&&e.tag!==6&&e.tag!==18;){if(e.tag===27&&hb(e.type)||e.flags&2||e.child===null||e.tag===4)continue e;e.child.return=e,e=e.child}if(!(e.flags&2))return e.stateNode}}function c0(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?(n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).insertBefore(i,t):((t=n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).appendChild(i),(n=n._reactRootContainer)!=null||t.onclick!==null||(t.onclick=bi)),E1(e,r),N=!0;else if(i!==4&&(i===27&&(E1(e,r),r=null,hb(e.type)&&(n=e.stateNode,t=null)),(e=e.child)!==null))for(c0(e,t,n,r),e=e.sibling;e!==null;)c0(e,t,n,r),e=e.sibling}function l0(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?n.insertBefore(i,t):n.appendChild(i),E1(e,r),N=!0;else if(i!==4&&(i===27&&(E1(e,r),r=null,hb(e.type)&&(n=e.stateNode)),(e=e.child)!==null))for(l0(e,t,n,r),e=e.sibling;e!==null;)l0(e,t,n,r),e=e.sibling}function u0(e){var t=e.stateNode,n=e.memoizedProps;try{for(var r=e.type,i=t.attributes;i.length;)t.removeAttributeNode(i[0]);C6(t,r,n),t[Tn]=e,t[En]=n}catch(t){Z(e,e.return,t)}}var d0=!1,f0=null;function p0(e){(e.tag===30||e.subtreeFlags&33554432)&&(d0=!0)}var m0=null;function h0(){var e=m0;return m0=null,e}var g0=0;function _0(e,t,n,r,i){return g0=0,v0(e.child,t,n,r,i)}function v0(e,t,n,r,i){for(var a=!1;e!==null;){if(e.tag===5){var o=e.stateNode;if(r!==null){var s=xb(o);r.push(s),s.view&&(a=!0)}else a||xb(o).view&&(a=!0);d0=!0,vb(o,g0===0?t:t+`_`+g0,n),g0++}else e.tag===22&&e.memoizedState!==null||e.tag===30&&i||v0(e.child,t,n,r,i)&&(a=!0);e=e.sibling}return a}function y0(e,t){for(;e!==null;)e.tag===5?yb(e.stateNode,e.memoizedProps):e.tag===22&&e.memoizedState!==null||e.tag===30&&t||y0(e.child,t),e=e.sibling}function b0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if((e.tag!==22||e.memoizedState===null)&&(b0(e),e.tag===30&&e.flags&18874368&&e.stateNode.paired)){var t=e.memoizedProps;if(t.name==null||t.name===`auto`)throw Error(i(544));var n=t.name;(t=xc(t.default,t.share))!==`none`&&(_0(e,n,t,null,!1)||y0(e.child,!1))}e=e.sibling}}function x0(e,t){if(e.tag===30){var n=e.stateNode,r=e.memoizedProps,i=yc(r,n),a=xc(r.default,n.paired?r.share:r.enter);a===`none`?b0(e):_0(e,i,a,null,!1)?(b0(e),n.paired||t||r4(e,r.onEnter)):y0(e.child,!1)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)x0(e,t),e=e.sibling;else b0(e)}function S0(e){if(f0!==null&&f0.size!==0){var t=f0;if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var n=e.memoizedProps,r=n.name;if(r!=null&&r!==`auto`){var i=t.get(r);if(i!==void 0){var a=xc(n.default,n.share);if(a!==`none`&&(_0(e,r,a,null,!1)?(a=e.stateNode,i.paired=a,a.paired=i,r4(e,n.onShare)):y0(e.child,!1)),t.delete(r),t.size===0)break}}}S0(e)}e=e.sibling}}}function C0(e){if(e.tag===30){var t=e.memoizedProps,n=yc(t,e.stateNode),r=f0===null?void 0:f0.get(n),i=xc(t.default,r===void 0?t.exit:t.share);i!==`none`&&(_0(e,n,i,null,!1)?r===void 0?r4(e,t.onExit):(i=e.stateNode,r.paired=i,i.paired=r,f0.delete(n),r4(e,t.onShare)):y0(e.child,!1)),f0!==null&&S0(e)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)C0(e),e=e.sibling;else f0!==null&&S0(e)}function w0(e){for(e=e.child;e!==null;){if(e.tag===30){var t=e.memoizedProps,n=yc(t,e.stateNode);t=xc(t.default,t.update),e.flags&=-5,t!==`none`&&_0(e,n,t,e.memoizedState=[],!1)}else e.subtreeFlags&33554432&&w0(e);e=e.sibling}}function T0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var t=e.stateNode;t.paired!==null&&(t.paired=null,y0(e.child,!1))}T0(e)}e=e.sibling}}function E0(e){if(e.tag===30)e.stateNode.paired=null,y0(e.child,!1),T0(e);else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)E0(e),e=e.sibling;else T0(e)}function ev(e){for(e=e.child;e!==null;)e.tag===30?y0(e.child,!1):e.subtreeFlags&33554432&&ev(e),e=e.sibling}function tv(e,t,n,r,i,a,o){for(var s=!1;t!==null;){if(t.tag===5){var c=t.stateNode;if(a!==null&&g0<a.length){var l=a[g0],u=xb(c);(l.view||u.view)&&(s=!0);var d;if(d=!(e.flags&4)){if(u.clip)d=!0;else{d=l.rect;var f=u.rect;d=d.y!==f.y||d.x!==f.x||d.height!==f.height||d.width!==f.width}}d&&(e.flags|=4),u.abs?u=!l.abs:(l=l.rect,u=u.rect,u=l.height!==u.height||l.width!==u.width),u&&(e.flags|=32)}else e.flags|=32;e.flags&4&&vb(c,g0===0?n:n+`_`+g0,i),s&&e.flags&4||(m0===null&&(m0=[]),m0.push(c,g0===0?r:r+`_`+g0,t.memoizedProps)),g0++}else(t.tag!==22||t.memoizedState===null)&&(t.tag===30&&o?e.flags|=t.flags&32:tv(e,t.child,n,r,i,a,o)&&(s=!0));t=t.sibling}return s}function nv(e,t){for(e=e.child;e!==null;){if(e.tag===30){var n=e.memoizedProps,r=e.stateNode,i=yc(n,r),a=xc(n.default,n.update);if(t){r=r.clones;var o=r===null?null:r.map(Sb)}else o=e.memoizedState,e.memoizedState=null;r=e;var s=e.child;g0=0,i=tv(r,s,i,i,a,o,!1),e.flags&4&&i&&(t||r4(e,n.onUpdate))}else e.subtreeFlags&33554432&&nv(e,t);e=e.sibling}}var rv=!1,U=!1,iv=!1,av=!1,ov=typeof WeakSet==`function`?WeakSet:Set,sv=null,cv=!1,lv=!1,uv=!1,dv=!1;function fv(e,t,n){if(e=e.containerInfo,tb=T5,e=Ss(e),Cs(e)){if(`selectionStart`in e)var r={start:e.selectionStart,end:e.selectionEnd};else e:{r=(r=e.ownerDocument)&&r.defaultView||window;var i=r.getSelection&&r.getSelection();if(i&&i.rangeCount!==0){r=i.anchorNode;var a=i.anchorOffset,o=i.focusNode;i=i.focusOffset;try{r.nodeType,o.nodeType}catch{r=null;break e}var s=0,c=-1,l=-1,u=0,d=0,f=e,p=null;t:for(;;){for(var m;f!==r||a!==0&&f.nodeType!==3||(c=s+a),f!==o||i!==0&&f.nodeType!==3||(l=s+i),f.nodeType===3&&(s+=f.nodeValue.length),(m=f.firstChild)!==null;)p=f,f=m;for(;;){if(f===e)break t;if(p===r&&++u===a&&(c=s),p===o&&++d===i&&(l=s),(m=f.nextSibling)!==null)break;f=p,p=f.parentNode}f=m}r=c===-1||l===-1?null:{start:c,end:l}}else r=null}r||={start:0,end:0}}else r=null;for(nb={focusedElem:e,selectionRange:r},T5=!1,n=(n&335544064)===n,sv=t,t=n?9270:1024;sv!==null;){if(e=sv,n&&(r=e.deletions)!==null)for(a=0;a<r.length;a++)n&&C0(r[a]);if(e.alternate===null&&e.flags&2)n&&p0(e),pv(n);else{if(e.tag===22){if(r=e.alternate,e.memoizedState!==null){r!==null&&r.memoizedState===null&&n&&C0(r),pv(n);continue}if(r!==null&&r.memoizedState!==null){n&&p0(e),pv(n);continue}}r=e.child,(e.subtreeFlags&t)!==0&&r!==null?(r.return=e,sv=r):(n&&w0(e),pv(n))}}f0=null}function pv(e){for(;sv!==null;){var t=sv,n=e,r=t.alternate,a=t.flags;switch(t.tag){case 0:case 11:case 15:break;case 1:if(a&1024&&r!==null){n=void 0,a=r.memoizedProps,r=r.memoizedState;var o=t.stateNode;try{var s=xg(t.type,a);n=o.getSnapshotBeforeUpdate(s,r),o.__reactInternalSnapshotBeforeUpdate=n}catch(e){Z(t,t.return,e)}}break;case 3:if(a&1024){if(r=t.stateNode.containerInfo,(n=r.nodeType)===9)S8(r);else if(n===1)switch(r.nodeName){case`HEAD`:case`HTML`:case`BODY`:S8(r);break;default:r.textContent=``}}break;case 5:case 26:case 27:case 6:case 4:case 17:break;case 30:n&&r!==null&&(n=yc(r.memoizedProps,r.stateNode),a=t.memoizedProps,(a=xc(a.default,a.update))!==`none`&&_0(r,n,a,r.memoizedState=[],!0));break;default:if(a&1024)throw Error(i(163))}if((r=t.sibling)!==null){r.return=t.return,sv=r;break}sv=t.return}}function mv(e,t,n){var r=n.flags;switch(n.tag){case 0:case 11:case 15:oy(e,n),r&4&&b1(5,n);break;case 1:if(oy(e,n),r&4){if(e=n.stateNode,t===null)try{e.componentDidMount()}catch(e){Z(n,n.return,e)}else{var i=xg(n.type,t.memoizedProps);t=t.memoizedState;try{e.componentDidUpdate(i,t,e.__reactInternalSnapshotBeforeUpdate)}catch(e){Z(n,n.return,e)}}}r&64&&S1(n),r&512&&w1(n,n.return);break;case 3:if(oy(e,n),r&64&&(e=n.updateQueue)!==null){if(t=null,n.child!==null)switch(n.child.tag){case 27:case 5:case 1:t=n.child.stateNode}try{wf(e,t)}catch(e){Z(n,n.return,e)}}break;case 27:t===null&&r&4&&u0(n);case 26:case 5:oy(e,n),t===null&&r&4&&i0(n),r&512&&w1(n,n.return);break;case 12:oy(e,n);break;case 31:oy(e,n),r&4&&Cv(e,n);break;case 13:oy(e,n),r&4&&wv(e,n),r&64&&(e=n.memoizedState)!==null&&(e=e.dehydrated)!==null&&(n=p3.bind(null,n),tx(e,n));break;case 22:if(!(r=n.memoizedState!==null||rv)){var a=t!==null&&t.memoizedState!==null||U;t=rv,i=U,rv=r,(U=a)&&!i?(r=2,n.subtreeFlags&8772&&(r|=1),cy(e,n,r)):oy(e,n),rv=t,U=i}break;case 30:oy(e,n),r&512&&w1(n,n.return);break;case 7:r&512&&w1(n,n.return);default:oy(e,n)}}function hv(e,t){for(e=e.child;e!==null;)gv(e,t),e=e.sibling}function gv(e,t){switch(e.tag){case 5:case 26:try{var n=e.stateNode;if(t){var r=n.style;typeof r.setProperty==`function`?r.setProperty(`display`,`none`,`important`):r.display=`none`}else{var i=e.stateNode,a=e.memoizedProps.style,o=a!=null&&a.hasOwnProperty(`display`)?a.display:null;i.style.display=o==null||typeof o==`boolean`?``:(``+o).trim()}}catch(t){Z(e,e.return,t)}_v(e,t);break;case 6:try{e.stateNode.nodeValue=t?``:e.memoizedProps,N=!0}catch(t){Z(e,e.return,t)}break;case 18:try{var s=e.stateNode;t?_b(s,!0):_b(e.stateNode,!1)}catch(t){Z(e,e.return,t)}break;case 22:case 23:e.memoizedState===null&&hv(e,t);break;default:hv(e,t)}}function _v(e,t){if(e.subtreeFlags&67108864)for(e=e.child;e!==null;){e:{var n=e,r=t;switch(n.tag){case 4:gv(n,r);break e;case 22:n.memoizedState===null&&_v(n,r);break e;default:_v(n,r)}}e=e.sibling}}function vv(e){var t=e.alternate;t!==null&&(e.alternate=null,vv(t)),e.child=null,e.deletions=null,e.sibling=null,e.tag===5&&(t=e.stateNode)!==null&&sr(t),e.stateNode=null,e.return=null,e.dependencies=null,e.memoizedProps=null,e.memoizedState=null,e.pendingProps=null,e.stateNode=null,e.updateQueue=null}var yv=null,bv=!1;function xv(e,t,n){for(n=n.child;n!==null;)Sv(e,t,n),n=n.sibling}function Sv(e,t,n){if(en&&typeof en.onCommitFiberUnmount==`function`)try{en.onCommitFiberUnmount(Et,n)}catch{}switch(n.tag){case 26:U||T1(n,t),xv(e,t,n),n.memoizedState?n.memoizedState.count--:n.stateNode&&!U&&(n=n.stateNode).parentNode.removeChild(n);break;case 27:U||T1(n,t),t0(n);var r=yv,i=bv;hb(n.type)&&(yv=n.stateNode,bv=!1),xv(e,t,n),cx(n.stateNode,n.type,n.memoizedProps),yv=r,bv=i;break;case 5:U||T1(n,t),t0(n);case 6:if(n.tag===6&&t0(n),r=yv,i=bv,yv=null,xv(e,t,n),yv=r,bv=i,yv!==null){if(bv)try{(yv.nodeType===9?yv.body:yv.nodeName===`HTML`?yv.ownerDocument.body:yv).removeChild(n.stateNode),N=!0}catch(e){Z(n,t,e)}else try{yv.removeChild(n.stateNode),N=!0}catch(e){Z(n,t,e)}}break;case 18:yv!==null&&(bv?(e=yv,gb(e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,n.stateNode),w7(e)):gb(yv,n.stateNode));break;case 4:r=yv,i=bv,yv=n.stateNode.containerInfo,bv=!0,xv(e,t,n),yv=r,bv=i;break;case 0:case 11:case 14:case 15:x1(2,n,t),U||x1(4,n,t),xv(e,t,n);break;case 1:U||(T1(n,t),typeof(r=n.stateNode).componentWillUnmount==`function`&&C1(n,t,r)),xv(e,t,n);break;case 21:xv(e,t,n);break;case 22:U=(r=U)||n.memoizedState!==null,xv(e,t,n),U=r;break;case 30:T1(n,t),xv(e,t,n);break;case 7:U||T1(n,t),xv(e,t,n);break;default:xv(e,t,n)}}function Cv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null){e=e.dehydrated;try{w7(e)}catch(e){Z(t,t.return,e)}}}function wv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null&&(e=e.dehydrated)!==null)try{w7(e)}catch(e){Z(t,t.return,e)}}function Tv(e){switch(e.tag){case 31:case 13:case 19:var t=e.stateNode;return t===null&&(t=e.stateNode=new ov),t;case 22:return e=e.stateNode,(t=e._retryCache)===null&&(t=e._retryCache=new ov),t;default:throw Error(i(435,e.tag))}}function Ev(e,t){var n=Tv(e);t.forEach(function(t){if(!n.has(t)){n.add(t);var r=m3.bind(null,e,t);t.then(r,r)}})}function W(e,t,n){var r=t.deletions;if(r!==null)for(var a=0;a<r.length;a++){var o=r[a],s=e,c=t,l=c;e:for(;l!==null;){switch(l.tag){case 27:if(hb(l.type)){yv=l.stateNode,bv=!1;break e}break;case 5:yv=l.stateNode,bv=!1;break e;case 3:case 4:yv=l.stateNode.containerInfo,bv=!0;break e}l=l.return}if(yv===null)throw Error(i(160));Sv(s,c,o),yv=null,bv=!1,(s=o.alternate)!==null&&(s.return=null),o.return=null}if(t.subtreeFlags&13886)for(t=t.child;t!==null;)ty(t,e,n),t=t.sibling}var ey=null;function ty(e,t,n){var r=e.alternate,a=e.flags;switch(e.tag){case 0:case 11:case 14:case 15:if(a&4&&(r=e.updateQueue,(r=r===null?null:r.events)!==null))for(var o=0;o<r.length;o++){var s=r[o];s.ref.impl=s.nextImpl}W(t,e,n),ny(e),a&4&&(x1(3,e,e.return),b1(3,e),x1(5,e,e.return));break;case 1:W(t,e,n),ny(e),a&512&&(U||r===null||T1(r,r.return)),a&64&&rv&&(e=e.updateQueue)!==null&&(t=e.callbacks)!==null&&(n=e.shared.hiddenCallbacks,e.shared.hiddenCallbacks=n===null?t:n.concat(t));break;case 26:if(o=ey,W(t,e,n),ny(e),a&512&&(U||r===null||T1(r,r.return)),a&4){if(a=r===null?null:r.memoizedState,n=e.memoizedState,r===null){if(n===null){if(e.stateNode===null){if(rv)e.stateNode=ob(e.type,e.memoizedProps,t.containerInfo,e);else{e:{t=e.type,n=e.memoizedProps,a=o.ownerDocument||o;t:switch(t){case`title`:(!(r=a.getElementsByTagName(`title`)[0])||r[ar]||r[Tn]||r.namespaceURI===`http://www.w3.org/2000/svg`||r.hasAttribute(`itemprop`))&&(r=a.createElement(t),a.head.insertBefore(r,a.querySelector(`head > title`))),C6(r,t,n),r[Tn]=e,fr(r),t=r;break e;case`link`:if(o=t5(`link`,`href`,a).get(t+(n.href||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`href`)===(n.href==null||n.href===``?null:n.href)&&r.getAttribute(`rel`)===(n.rel==null?null:n.rel)&&r.getAttribute(`title`)===(n.title==null?null:n.title)&&r.getAttribute(`crossorigin`)===(n.crossOrigin==null?null:n.crossOrigin)){o.splice(s,1);break t}}r=a.createElement(t),C6(r,t,n),a.head.appendChild(r);break;case`meta`:if(o=t5(`meta`,`content`,a).get(t+(n.content||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`content`)===(n.content==null?null:``+n.content)&&r.getAttribute(`name`)===(n.name==null?null:n.name)&&r.getAttribute(`property`)===(n.property==null?null:n.property)&&r.getAttribute(`http-equiv`)===(n.httpEquiv==null?null:n.httpEquiv)&&r.getAttribute(`charset`)===(n.charSet==null?null:n.charSet)){o.splice(s,1);break t}}r=a.createElement(t),C6(r,t,n),a.head.appendChild(r);break;default:throw Error(i(468,t))}r[Tn]=e,fr(r),t=r}e.stateNode=t}}else rv||n5(o,e.type,e.stateNode)}else e.stateNode=Cx(o,n,e.memoizedProps)}else a===n?n===null&&e.stateNode!==null&&a0(e,e.memoizedProps,r.memoizedProps):(a===null?(t=r.stateNode)===null||U||t.parentNode.removeChild(t):a.count--,n===null?rv||n5(o,e.type,e.stateNode):Cx(o,n,e.memoizedProps))}break;case 27:W(t,e,n),ny(e),a&512&&(U||r===null||T1(r,r.return)),r!==null&&a&4&&a0(e,e.memoizedProps,r.memoizedProps);break;case 5:if(o=iv,iv=!1,W(t,e,n),iv=o,ny(e),a&512&&(U||r===null||T1(r,r.return)),e.flags&32){t=e.stateNode;try{fi(t,``),N=!0}catch(t){Z(e,e.return,t)}}a&4&&e.stateNode!=null&&(t=e.memoizedProps,a0(e,t,r===null?t:r.memoizedProps)),a&1024&&(av=!0);break;case 6:if(W(t,e,n),ny(e),a&4){if(e.stateNode===null)throw Error(i(162));t=e.memoizedProps,n=e.stateNode;try{n.nodeValue=t,N=!0}catch(t){Z(e,e.return,t)}}break;case 3:if(N=!1,e5=null,o=ey,ey=fx(t.containerInfo),W(t,e,n),ey=o,ny(e),a&4&&r!==null&&r.memoizedState.isDehydrated)try{w7(t.containerInfo)}catch(t){Z(e,e.return,t)}av&&(av=!1,ry(e)),N=!1;break;case 4:a=iv,iv=rv,r=Sr(),o=ey,ey=fx(e.stateNode.containerInfo),W(t,e,n),ny(e),ey=o,N&&lv&&(uv=!0),N=r,iv=a;break;case 12:W(t,e,n),ny(e);break;case 31:W(t,e,n),ny(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Ev(e,t));break;case 13:W(t,e,n),ny(e),e.child.flags&8192&&e.memoizedState!==null!=(r!==null&&r.memoizedState!==null)&&(f2=_t()),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Ev(e,t));break;case 22:o=e.memoizedState!==null,s=r!==null&&r.memoizedState!==null;var c=rv,l=U,u=iv;rv=c||o,iv=u||o,U=l||s,W(t,e,n),U=l,iv=u,rv=c,ny(e),a&8192&&(t=e.stateNode,t._visibility=o?t._visibility&-2:t._visibility|1,!o||r===null||s||rv||U||(t=s||U,n=rv,r=U,rv=o||rv,U=t,sy(e,2),rv=n,U=r),!o&&iv||hv(e,o)),a&4&&(t=e.updateQueue)!==null&&(n=t.retryQueue)!==null&&(t.retryQueue=null,Ev(e,n));break;case 19:W(t,e,n),ny(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Ev(e,t));break;case 30:a&512&&(U||r===null||T1(r,r.return)),a=Sr(),o=lv,s=(n&335544064)===n,c=e.memoizedProps,lv=s&&xc(c.default,c.update)!==`none`,W(t,e,n),ny(e),s&&r!==null&&N&&(e.flags|=4),lv=o,N=a;break;case 21:break;case 7:a&512&&(U||r===null||T1(r,r.return)),r&&r.stateNode!==null&&(r.stateNode._fragmentFiber=e);default:W(t,e,n),ny(e)}}function ny(e){var t=e.flags;if(t&2){try{for(var n,r=e.return;r!==null;){if(o0(r)){n=r;break}r=r.return}r=null;for(var a=e.return;a!==null;){if(r0(a)){var o=a.stateNode;r===null?r=[o]:r.push(o)}if(n0(a))break;a=a.return}var s=r;if(n==null)throw Error(i(160));switch(n.tag){case 27:var c=n.stateNode;l0(e,s0(e),c,s);break;case 5:var l=n.stateNode;n.flags&32&&(fi(l,``),n.flags&=-33),l0(e,s0(e),l,s);break;case 3:case 4:var u=n.stateNode.containerInfo;c0(e,s0(e),u,s);break;default:throw Error(i(161))}}catch(t){Z(e,e.return,t)}e.flags&=-3}t&4096&&(e.flags&=-4097)}function ry(e){if(e.subtreeFlags&1024)for(e=e.child;e!==null;){var t=e;ry(t),t.tag===5&&t.flags&1024&&(t=t.stateNode,T5=!0,t.reset(),T5=!1),e=e.sibling}}function iy(e,t){if(t.subtreeFlags&9270)for(t=t.child;t!==null;)ay(t,e),t=t.sibling;else nv(t,!1)}function ay(e,t){var n=e.alternate;if(n===null)x0(e,!1);else switch(e.tag){case 3:if(dv=cv=!1,h0(),iy(t,e),!cv&&!uv){if((e=m0)!==null)for(var r=0;r<e.length;r+=3){n=e[r];var i=e[r+1];yb(n,e[r+2]),(n=n.ownerDocument.documentElement)!==null&&n.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(`+i+`)`})}e=t.containerInfo,(e=e.nodeType===9?e.documentElement:e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===``&&(e.style.viewTransitionName=`none`,e.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(root)`}),e.animate({width:[0,0],height:[0,0]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition`})),dv=!0}m0=null;break;case 5:iy(t,e);break;case 4:r=cv,cv=!1,iy(t,e),cv&&(uv=!0),cv=r;break;case 22:e.memoizedState===null&&(n.memoizedState===null?iy(t,e):x0(e,!1));break;case 30:r=cv,i=h0(),cv=!1,iy(t,e),cv&&(e.flags|=4);var a=e.memoizedProps,o=e.stateNode;t=yc(a,o),o=yc(n.memoizedProps,o);var s=xc(a.default,a.update);s===`none`?t=!1:(a=n.memoizedState,n.memoizedState=null,n=e.child,g0=0,t=tv(e,n,t,o,s,a,!0),g0!==(a===null?0:a.length)&&(e.flags|=32)),e.flags&4&&t?(r4(e,e.memoizedProps.onUpdate),m0=i):i!==null&&(i.push.apply(i,m0),m0=i),cv=e.flags&32?!0:r;break;default:iy(t,e)}}function oy(e,t){if(t.subtreeFlags&8772)for(t=t.child;t!==null;)mv(e,t.alternate,t),t=t.sibling}function sy(e,t){for(e=e.child;e!==null;){var n=e,r=t;switch(n.tag){case 0:case 11:case 14:case 15:x1(4,n,n.return),sy(n,r);break;case 1:T1(n,n.return);var i=n.stateNode;typeof i.componentWillUnmount==`function`&&C1(n,n.return,i),sy(n,r);break;case 27:r&2&&cx(n.stateNode,n.type,n.memoizedProps);case 5:T1(n,n.return),n.tag!==5&&n.tag!==27||t0(n),sy(n,r);break;case 6:t0(n);break;case 26:T1(n,n.return),i=n.stateNode,n.memoizedState!==null||i===null||U||i.parentNode.removeChild(i),sy(n,r);break;case 22:n.memoizedState===null&&sy(n,r);break;case 30:T1(n,n.return),sy(n,r);break;case 7:T1(n,n.return);default:sy(n,r)}e=e.sibling}}function cy(e,t,n){for(n=t.subtreeFlags&8772?n:n&-2,t=t.child;t!==null;){var r=t.alternate,i=e,a=t,o=a.flags,s=!!(n&1);switch(a.tag){case 0:case 11:case 15:cy(i,a,n),b1(4,a);break;case 1:if(cy(i,a,n),r=a,typeof(i=r.stateNode).componentDidMount==`function`)try{i.componentDidMount()}catch(e){Z(r,r.return,e)}if(r=a,(i=r.updateQueue)!==null){var c=r.stateNode;try{var l=i.shared.hiddenCallbacks;if(l!==null)for(i.shared.hiddenCallbacks=null,i=0;i<l.length;i++)Cf(l[i],c)}catch(e){Z(r,r.return,e)}}s&&o&64&&S1(a),w1(a,a.return);break;case 27:n&2&&u0(a);case 5:a.tag!==5&&a.tag!==27||e0(a),cy(i,a,n),s&&r===null&&o&4&&i0(a),w1(a,a.return);break;case 6:e0(a);break;case 26:c=a.stateNode,a.memoizedState!==null||c===null||rv||n5(fx(c.ownerDocument),a.type,c),cy(i,a,n),s&&r===null&&o&4&&i0(a),w1(a,a.return);break;case 12:cy(i,a,n);break;case 31:cy(i,a,n),s&&o&4&&Cv(i,a);break;case 13:cy(i,a,n),s&&o&4&&wv(i,a);break;case 22:a.memoizedState===null&&cy(i,a,n),w1(a,a.return);break;case 30:cy(i,a,n),w1(a,a.return);break;case 7:w1(a,a.return);default:cy(i,a,n)}t=t.sibling}}function ly(e,t){var n=null;e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),e=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(e=t.memoizedState.cachePool.pool),e!==n&&(e!=null&&e.refCount++,n!=null&&sd(n))}function uy(e,t){e=null,t.alternate!==null&&(e=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==e&&(t.refCount++,e!=null&&sd(e))}function dy(e,t,n,r){var i=(n&335544064)===n;if(t.subtreeFlags&(i?10262:10256))for(t=t.child;t!==null;)fy(e,t,n,r),t=t.sibling;else i&&ev(t)}function fy(e,t,n,r){var i=(n&335544064)===n;i&&t.alternate===null&&t.return!==null&&t.return.alternate!==null&&E0(t);var a=t.flags;switch(t.tag){case 0:case 11:case 15:dy(e,t,n,r),a&2048&&b1(9,t);break;case 1:dy(e,t,n,r);break;case 3:dy(e,t,n,r),i&&dv&&(e=e.containerInfo,(e=e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e).style.viewTransitionName===`root`&&(e.style.viewTransitionName=``),(e=e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===`none`&&(e.style.viewTransitionName=``)),a&2048&&(a=null,t.alternate!==null&&(a=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==a&&(t.refCount++,a!=null&&sd(a)));break;case 12:if(a&2048){dy(e,t,n,r),a=t.stateNode;try{var o=t.memoizedProps,s=o.id,c=o.onPostCommit;typeof c==`function`&&c(s,t.alternate===null?`mount`:`update`,a.passiveEffectDuration,-0)}catch(e){Z(t,t.return,e)}}else dy(e,t,n,r);break;case 31:case 13:dy(e,t,n,r);break;case 23:break;case 22:o=t.stateNode,s=t.alternate,t.memoizedState===null?(i&&s!==null&&s.memoizedState!==null&&E0(t),o._visibility&2?dy(e,t,n,r):(o._visibility|=2,py(e,t,n,r,!!(t.subtreeFlags&10256)||!1))):(i&&s!==null&&s.memoizedState===null&&E0(s),o._visibility&2?dy(e,t,n,r):my(e,t)),a&2048&&ly(s,t);break;case 24:dy(e,t,n,r),a&2048&&uy(t.alternate,t);break;case 30:i&&(a=t.alternate)!==null&&(y0(a.child,!0),y0(t.child,!0)),dy(e,t,n,r);break;default:dy(e,t,n,r)}}function py(e,t,n,r,i){for(i&&=!!(t.subtreeFlags&10256)||!1,t=t.child;t!==null;){var a=e,o=t,s=n,c=r,l=o.flags;switch(o.tag){case 0:case 11:case 15:py(a,o,s,c,i),b1(8,o);break;case 23:break;case 22:var u=o.stateNode;o.memoizedState===null?(u._visibility|=2,py(a,o,s,c,i)):u._visibility&2?py(a,o,s,c,i):my(a,o),i&&l&2048&&ly(o.alternate,o);break;case 24:py(a,o,s,c,i),i&&l&2048&&uy(o.alternate,o);break;default:py(a,o,s,c,i)}t=t.sibling}}function my(e,t){if(t.subtreeFlags&10256)for(t=t.child;t!==null;){var n=e,r=t,i=r.flags;switch(r.tag){case 22:my(n,r),i&2048&&ly(r.alternate,r);break;case 24:my(n,r),i&2048&&uy(r.alternate,r);break;default:my(n,r)}t=t.sibling}}var hy=8192;function gy(e,t,n){if(e.subtreeFlags&hy)for(e=e.child;e!==null;)_y(e,t,n),e=e.sibling}function _y(e,t,n){switch(e.tag){case 26:gy(e,t,n),e.flags&hy&&(e.memoizedState===null?(e=e.stateNode,(t&335544128)===t&&s5(n,e)):c5(n,ey,e.memoizedState,e.memoizedProps));break;case 5:gy(e,t,n),e.flags&hy&&(e=e.stateNode,(t&335544128)===t&&s5(n,e));break;case 3:case 4:var r=ey;ey=fx(e.stateNode.containerInfo),gy(e,t,n),ey=r;break;case 22:e.memoizedState===null&&((r=e.alternate)!==null&&r.memoizedState!==null?(r=hy,hy=16777216,gy(e,t,n),hy=r):gy(e,t,n));break;case 30:if((e.flags&hy)!==0&&(r=e.memoizedProps.name)!=null&&r!==`auto`){var i=e.stateNode;i.paired=null,f0===null&&(f0=new Map),f0.set(r,i)}gy(e,t,n);break;default:gy(e,t,n)}}function vy(e){var t=e.alternate;if(t!==null&&(e=t.child)!==null){t.child=null;do t=e.sibling,e.sibling=null,e=t;while(e!==null)}}function yy(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];sv=r,Sy(r,e)}vy(e)}if(e.subtreeFlags&10256)for(e=e.child;e!==null;)by(e),e=e.sibling}function by(e){switch(e.tag){case 0:case 11:case 15:yy(e),e.flags&2048&&x1(9,e,e.return);break;case 3:case 12:yy(e);break;case 22:var t=e.stateNode;e.memoizedState!==null&&t._visibility&2&&(e.return===null||e.return.tag!==13)?(t._visibility&=-3,xy(e)):yy(e);break;default:yy(e)}}function xy(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];sv=r,Sy(r,e)}vy(e)}for(e=e.child;e!==null;){switch((t=e).tag){case 0:case 11:case 15:x1(8,t,t.return),xy(t);break;case 22:(n=t.stateNode)._visibility&2&&(n._visibility&=-3,xy(t));break;default:xy(t)}e=e.sibling}}function Sy(e,t){for(;sv!==null;){var n=sv;switch(n.tag){case 0:case 11:case 15:x1(8,n,t);break;case 23:case 22:if(n.memoizedState!==null&&n.memoizedState.cachePool!==null){var r=n.memoizedState.cachePool.pool;r!=null&&r.refCount++}break;case 24:sd(n.memoizedState.cache)}if((r=n.child)!==null)r.return=n,sv=r;else for(n=e;sv!==null;){r=sv;var i=r.sibling,a=r.return;if(vv(r),r===n){sv=null;break}if(i!==null){i.return=a,sv=i;break}sv=a}}}var Cy={getCacheForType:function(e){var t=L(ad),n=t.data.get(e);return n===void 0&&(n=e(),t.data.set(e,n)),n},cacheSignal:function(){return L(ad).controller.signal}},wy=typeof WeakMap==`function`?WeakMap:Map,G=0,K=null,q=null,J=0,Y=0,Ty=null,Ey=!1,e2=!1,t2=!1,n2=0,r2=0,i2=0,a2=0,o2=0,s2=0,c2=0,l2=null,u2=null,d2=!1,f2=0,p2=0,m2=1/0,h2=null,g2=null,X=0,_2=null,v2=null,y2=0,b2=0,x2=null,S2=null,C2=null,w2=null,T2=null,E2=0,e4=null;function t4(){return G&2&&J!==0?J&-J:k.T===null?Sn():t6()}function n4(){if(s2===0){if(!(J&536870912)||I){var e=sn;!((sn<<=1)&3932160)&&(sn=262144),s2=e}else s2=536870912}return(e=np.current)!==null&&(e.flags|=32),s2}function r4(e,t){if(t!=null){var n=e.stateNode,r=n.ref;r===null&&(r=n.ref=e8(yc(e.memoizedProps,n))),w2===null&&(w2=[]),w2.push(t.bind(null,r))}}function i4(e,t,n){(e===K&&(Y===2||Y===9)||e.cancelPendingCommit!==null)&&(d4(e,0),c4(e,J,s2,!1)),gn(e,n),G&2&&e===K||(e===K&&(!(G&2)&&(a2|=n),r2===4&&c4(e,J,s2,!1)),x3(e))}function a4(e,t,n){if(G&6)throw Error(i(327));var r=!n&&!(t&127)&&(t&e.expiredLanes)===0||dn(e,t),a=r?y4(e,t):_4(e,t,!0),o=r;do{if(a===0){e2&&!r&&c4(e,t,0,!1);break}if(n=e.current.alternate,o&&!s4(n))a=_4(e,t,!1),o=!1;else{if(a===2){if(o=t,e.errorRecoveryDisabledLanes&o)var s=0;else s=e.pendingLanes&-536870913,s=s===0?s&536870912?536870912:0:s;if(s!==0){t=s;e:{var c=e;a=l2;var l=c.current.memoizedState.isDehydrated;if(l&&(d4(c,s).flags|=256),(s=_4(c,s,!1))!==2&&s!==6){if(t2&&!l){c.errorRecoveryDisabledLanes|=o,a2|=o,a=4;break e}o=u2,u2=a,o!==null&&(u2===null?u2=o:u2.push.apply(u2,o))}a=s}if(o=!1,a!==2)continue}}if(a===1){d4(e,0),c4(e,t,0,!0);break}e:{switch(r=e,o=a){case 0:case 1:throw Error(i(345));case 4:if((t&4194048)!==t&&(t&62914560)!==t)break;case 6:c4(r,t,s2,!Ey);break e;case 2:u2=null;break;case 3:case 5:break;default:throw Error(i(329))}if((t&62914560)===t&&(a=f2+300-_t(),10<a)){if(c4(r,t,s2,!Ey),un(r,0,!0)!==0)break e;y2=t,r.timeoutHandle=lb(o4.bind(null,r,n,u2,h2,d2,t,s2,a2,c2,Ey,o,`Throttled`,-0,0),a);break e}o4(r,n,u2,h2,d2,t,s2,a2,c2,Ey,o,null,-0,0)}break}}while(1);x3(e)}function o4(e,t,n,r,i,a,o,s,c,l,u,d,f,p){e.timeoutHandle=-1;var m=t.subtreeFlags,h=(a&335544064)===a;d=null,(h||m&8192||(m&16785408)==16785408)&&(d={stylesheets:null,count:0,imgCount:0,imgBytes:0,suspenseyImages:[],waitingForImages:!0,waitingForViewTransition:!1,unsuspend:bi},f0=null,_y(t,a,d),h&&(m=d,h=e.containerInfo,(h=(h.nodeType===9?h:h.ownerDocument).__reactViewTransition)!=null&&(m.count++,m.waitingForViewTransition=!0,m=f5.bind(m),h.finished.then(m,m))),m=(a&62914560)===a?f2-_t():(a&4194048)===a?p2-_t():0,(m=u5(d,m))!==null)?(y2=a,e.cancelPendingCommit=m(E4.bind(null,e,t,a,n,r,i,o,s,c,l,u,d,null,f,p)),c4(e,a,o,!l)):E4(e,t,a,n,r,i,o,s,c,l,u,d)}function s4(e){for(var t=e;;){var n=t.tag;if((n===0||n===11||n===15)&&t.flags&16384&&(n=t.updateQueue)!==null&&(n=n.stores)!==null)for(var r=0;r<n.length;r++){var i=n[r],a=i.getSnapshot;i=i.value;try{if(!gs(a(),i))return!1}catch{return!1}}if(n=t.child,t.subtreeFlags&16384&&n!==null)n.return=t,t=n;else{if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return!0;t=t.return}t.sibling.return=t.return,t=t.sibling}}return!0}function c4(e,t,n,r){t=fn(e,t),t&=~o2,t&=~a2,e.suspendedLanes|=t,e.pingedLanes&=~t,r&&(e.warmLanes|=t),r=e.expirationTimes;for(var i=t;0<i;){var a=31-nn(i),o=1<<a;r[a]=-1,i&=~o}n!==0&&vn(e,n,t)}function l4(){return G&6?!0:(S3(0,!1),!1)}function u4(){if(q!==null){if(Y===0)var e=q.return;else e=q,yu=vu=null,rm(e),af=null,of=0,e=q;for(;e!==null;)y1(e.alternate,e),e=e.return;q=null}}function d4(e,t){var n=e.timeoutHandle;return n!==-1&&(e.timeoutHandle=-1,ub(n)),(n=e.cancelPendingCommit)!==null&&(e.cancelPendingCommit=null,n()),y2=0,u4(),K=e,q=n=ll(e.current,null),J=t,Y=0,Ty=null,Ey=!1,e2=dn(e,t),t2=!1,c2=s2=o2=a2=i2=r2=0,u2=l2=null,d2=!1,n2=fn(e,t),Ec(),n}function f4(e,t){B=null,k.H=pg,t===Sd||t===wd?(t=nf(),Y=3):t===Cd?(t=nf(),Y=4):Y=t===i_?8:typeof t==`object`&&t&&typeof t.then==`function`?6:1,Ty=t,q===null&&(r2=1,Tg(e,_l(t,e.current)))}function p4(){var e=np.current;return e===null?!0:(J&4194048)===J?rp===null:(J&62914560)===J||J&536870912?e===rp:!1}function m4(){var e=k.H;return k.H=pg,e===null?pg:e}function h4(){var e=k.A;return k.A=Cy,e}function g4(){r2=4,Ey||(J&4194048)!==J&&np.current!==null||(e2=!0),!(i2&0x7ffffff)&&!(a2&0x7ffffff)||K===null||c4(K,J,s2,!1)}function _4(e,t,n){var r=G;G|=2;var i=m4(),a=h4();(K!==e||J!==t)&&(h2=null,d4(e,t)),t=!1;var o=r2;e:do try{if(Y!==0&&q!==null){var s=q,c=Ty;switch(Y){case 8:u4(),o=6;break e;case 3:case 2:case 9:case 6:np.current===null&&(t=!0);var l=Y;if(Y=0,Ty=null,C4(e,s,c,l),n&&e2){o=0;break e}break;default:l=Y,Y=0,Ty=null,C4(e,s,c,l)}}v4(),o=r2;break}catch(t){f4(e,t)}while(1);return t&&e.shellSuspendCounter++,yu=vu=null,G=r,k.H=i,k.A=a,q===null&&(K=null,J=0,Ec()),o}function v4(){for(;q!==null;)x4(q)}function y4(e,t){var n=G;G|=2;var r=m4(),a=h4();K!==e||J!==t?(h2=null,m2=_t()+500,d4(e,t)):e2=dn(e,t);e:do try{if(Y!==0&&q!==null){t=q;var o=Ty;t:switch(Y){case 1:Y=0,Ty=null,C4(e,t,o,1);break;case 2:case 9:if(R(o)){Y=0,Ty=null,S4(t);break}t=function(){Y!==2&&Y!==9||K!==e||(Y=7),x3(e)},o.then(t,t);break e;case 3:Y=7;break e;case 4:Y=5;break e;case 7:R(o)?(Y=0,Ty=null,S4(t)):(Y=0,Ty=null,C4(e,t,o,7));break;case 5:var s=null;switch(q.tag){case 26:s=q.memoizedState;case 5:case 27:var c=q;if(s?a5(s):c.stateNode.complete){Y=0,Ty=null;var l=c.sibling;if(l!==null)q=l;else{var u=c.return;u===null?q=null:(q=u,w4(u))}break t}}Y=0,Ty=null,C4(e,t,o,5);break;case 6:Y=0,Ty=null,C4(e,t,o,6);break;case 8:u4(),r2=6;break e;default:throw Error(i(462))}}b4();break}catch(t){f4(e,t)}while(1);return yu=vu=null,k.H=r,k.A=a,G=n,q===null?(K=null,J=0,Ec(),r2):0}function b4(){for(;q!==null&&!ht();)x4(q)}function x4(e){var t=u1(e.alternate,e,n2);e.memoizedProps=e.pendingProps,t===null?w4(e):q=t}function S4(e){var t=e,n=t.alternate;switch(t.tag){case 15:case 0:t=__(n,t,t.pendingProps,t.type,void 0,J);break;case 11:t=__(n,t,t.pendingProps,t.type.render,t.ref,J);break;case 5:rm(t);var r=t;r===au&&(I?(fu(r),r.tag===5&&r.stateNode!=null&&(ou=r.stateNode)):(fu(r),I=!0));default:y1(n,t),t=q=ul(t,n2),t=u1(n,t,n2)}e.memoizedProps=e.pendingProps,t===null?w4(e):q=t}function C4(e,t,n,r){yu=vu=null,rm(t),af=null,of=0;var i=t.return;try{if(r_(e,i,t,n,J)){r2=1,Tg(e,_l(n,e.current)),q=null;return}}catch(t){if(i!==null)throw q=i,t;r2=1,Tg(e,_l(n,e.current)),q=null;return}t.flags&32768?(I||r===1?e=!0:e2||J&536870912?e=!1:(Ey=e=!0,(r===2||r===9||r===3||r===6)&&(r=np.current)!==null&&r.tag===13&&(r.flags|=16384)),T4(t,e)):w4(t)}function w4(e){var t=e;do{if(t.flags&32768){T4(t,Ey);return}e=t.return;var n=_1(t.alternate,t,n2);if(n!==null){q=n;return}if((t=t.sibling)!==null){q=t;return}q=t=e}while(t!==null);r2===0&&(r2=5)}function T4(e,t){do{var n=v1(e.alternate,e);if(n!==null){n.flags&=32767,q=n;return}if((n=e.return)!==null&&(n.flags|=32768,n.subtreeFlags=0,n.deletions=null),!t&&(e=e.sibling)!==null){q=e;return}q=e=n}while(e!==null);r2=6,q=null}function E4(e,t,n,r,a,o,s,c,l,u,d,f){e.cancelPendingCommit=null;do s3();while(X!==0);if(G&6)throw Error(i(327));if(t!==null){if(t===e.current)throw Error(i(177));e===K&&(q=K=null,J=0),v2=t,_2=e,y2=n,x2=a,S2=r,e3(e,t,n,s,c,l,f)}}function e3(e,t,n,r,i,a,o){var s=t.lanes|t.childLanes;if(b2=s,s|=Tc,_n(e,n,s,r,i,a),w2=null,(n&335544064)===n?(T2=function(e){var t=e.transitionTypes;return e.transitionTypes=null,t}(e),r=10262):(T2=null,r=10256),(t.subtreeFlags&r)!==0||(t.flags&r)!==0?(e.callbackNode=null,e.callbackPriority=0,function(e,t){return pt(e,t)}(xt,function(){return c3(),null})):(e.callbackNode=null,e.callbackPriority=0),d0=!1,r=!!(t.flags&13878),t.subtreeFlags&13878||r){r=k.T,k.T=null,i=A.p,A.p=2,a=G,G|=4;try{fv(e,t,n)}finally{G=a,A.p=i,k.T=r}}X=1,d0?C2=Tb(o,e.containerInfo,T2,r3,i3,n3,a3,c3,t3,null,null):(r3(),i3(),a3())}function t3(e){X!==0&&(0,_2.onRecoverableError)(e,{componentStack:null})}function n3(){X===3&&(X=0,ay(v2,_2),X=4)}function r3(){if(X===1){X=0;var e=_2,t=v2,n=y2,r=!!(t.flags&13878);if(t.subtreeFlags&13878||r){r=k.T,k.T=null;var i=A.p;A.p=2;var a=G;G|=4;try{lv=uv=!1,ty(t,e,n),n=nb;var o=Ss(e.containerInfo),s=n.focusedElem,c=n.selectionRange;if(o!==s&&s&&s.ownerDocument&&xs(s.ownerDocument.documentElement,s)){if(c!==null&&Cs(s)){var l=c.start,u=c.end;if(u===void 0&&(u=l),`selectionStart`in s)s.selectionStart=l,s.selectionEnd=Math.min(u,s.value.length);else{var d=s.ownerDocument||document,f=d&&d.defaultView||window;if(f.getSelection){var p=f.getSelection(),m=s.textContent.length,h=Math.min(c.start,m),g=c.end===void 0?h:Math.min(c.end,m);!p.extend&&h>g&&(o=g,g=h,h=o);var _=bs(s,h),v=bs(s,g);if(_&&v&&(p.rangeCount!==1||p.anchorNode!==_.node||p.anchorOffset!==_.offset||p.focusNode!==v.node||p.focusOffset!==v.offset)){var y=d.createRange();y.setStart(_.node,_.offset),p.removeAllRanges(),h>g?(p.addRange(y),p.extend(v.node,v.offset)):(y.setEnd(v.node,v.offset),p.addRange(y))}}}}for(d=[],p=s;p=p.parentNode;)p.nodeType===1&&d.push({element:p,left:p.scrollLeft,top:p.scrollTop});for(typeof s.focus==`function`&&s.focus(),s=0;s<d.length;s++){var b=d[s];b.element.scrollLeft=b.left,b.element.scrollTop=b.top}}T5=!!tb,nb=tb=null}finally{G=a,A.p=i,k.T=r}}e.current=t,X=2}}function i3(){if(X===2){X=0;var e=_2,t=v2,n=!!(t.flags&8772);if(t.subtreeFlags&8772||n){n=k.T,k.T=null;var r=A.p;A.p=2;var i=G;G|=4;try{mv(e,t.alternate,t)}finally{G=i,A.p=r,k.T=n}}X=3}}function a3(){if(X===4||X===3){X=0;var e=C2;C2=null,gt();var t=_2,n=v2,r=y2,i=S2,a=(r&335544064)===r?10262:10256;if((n.subtreeFlags&a)!==0||(n.flags&a)!==0?X=5:(X=0,v2=_2=null,o3(t,t.pendingLanes)),(a=t.pendingLanes)===0&&(g2=null),M(r),n=n.stateNode,en&&typeof en.onCommitFiberRoot==`function`)try{en.onCommitFiberRoot(Et,n,void 0,(n.current.flags&128)==128)}catch{}if(i!==null){n=k.T,a=A.p,A.p=2,k.T=null;try{for(var o=t.onRecoverableError,s=0;s<i.length;s++){var c=i[s];o(c.value,{componentStack:c.stack})}}finally{k.T=n,A.p=a}}if(i=w2,o=T2,T2=null,i!==null&&(w2=null,o===null&&(o=[]),e!==null))for(c=0;c<i.length;c++)(n=(0,i[c])(o))!==void 0&&e.finished.finally(n);y2&3&&s3(),x3(t),a=t.pendingLanes,r&261930&&a&42?t===e4?E2++:(E2=0,e4=t):(E2=0,e4=null),S3(0,!1)}}function o3(e,t){(e.pooledCacheLanes&=t)===0&&(t=e.pooledCache)!=null&&(e.pooledCache=null,sd(t))}function s3(){return C2!==null&&(C2.skipTransition(),C2=null),r3(),i3(),a3(),c3()}function c3(){if(X!==5)return!1;var e=_2,t=b2;b2=0;var n=M(y2),r=k.T,a=A.p;try{A.p=32>n?32:n,k.T=null,n=x2,x2=null;var o=_2,s=y2;if(X=0,v2=_2=null,y2=0,G&6)throw Error(i(331));var c=G;if(G|=4,by(o.current),fy(o,o.current,s,n),G=c,S3(0,!1),en&&typeof en.onPostCommitFiberRoot==`function`)try{en.onPostCommitFiberRoot(Et,o)}catch{}return!0}finally{A.p=a,k.T=r,o3(e,t)}}function l3(e,t,n){t=_l(n,t),t=e_(e.stateNode,t,2),(e=_f(e,t,2))!==null&&(gn(e,2),x3(e))}function Z(e,t,n){if(e.tag===3)l3(e,e,n);else for(;t!==null;){if(t.tag===3){l3(t,e,n);break}if(t.tag===1){var r=t.stateNode;if(typeof t.type.getDerivedStateFromError==`function`||typeof r.componentDidCatch==`function`&&(g2===null||!g2.has(r))){e=_l(n,e),n=t_(2),(r=_f(t,n,2))!==null&&(n_(n,r,t,e),gn(r,2),x3(r));break}}t=t.return}}function u3(e,t,n){var r=e.pingCache;if(r===null){r=e.pingCache=new wy;var i=new Set;r.set(t,i)}else(i=r.get(t))===void 0&&(i=new Set,r.set(t,i));i.has(n)||(t2=!0,i.add(n),e=d3.bind(null,e,t,n),t.then(e,e))}function d3(e,t,n){var r=e.pingCache;r!==null&&r.delete(t),e.pingedLanes|=e.suspendedLanes&n,e.warmLanes&=~n,K===e&&(J&n)===n&&(r2===4||r2===3&&(J&62914560)===J&&300>_t()-f2?G&2?o2|=n:d4(e,0):o2|=n,c2===J&&(c2=0)),x3(e)}function f3(e,t){t===0&&(t=mn()),(e=nl(e,t))!==null&&(gn(e,t),x3(e))}function p3(e){var t=e.memoizedState,n=0;t!==null&&(n=t.retryLane),f3(e,n)}function m3(e,t){var n=0;switch(e.tag){case 31:case 13:var r=e.stateNode,a=e.memoizedState;a!==null&&(n=a.retryLane);break;case 19:r=e.stateNode;break;case 22:r=e.stateNode._retryCache;break;default:throw Error(i(314))}r!==null&&r.delete(t),f3(e,n)}var h3=null,g3=null,_3=!1,v3=!1,y3=!1,b3=0;function x3(e){e!==g3&&e.next===null&&(g3===null?h3=g3=e:g3=g3.next=e),v3=!0,_3||(_3=!0,pb(function(){G&6?pt(yt,C3):w3()}))}function S3(e,t){if(!y3&&v3){y3=!0;do for(var n=!1,r=h3;r!==null;){if(!t){if(e!==0){var i=r.pendingLanes;if(i===0)var a=0;else{var o=r.suspendedLanes,s=r.pingedLanes;a=(1<<31-nn(42|e)+1)-1,a&=i&~(o&~s),a=a&0xc000095?a&0xc000095|1:a?a|2:0}a!==0&&(n=!0,e6(r,a))}else a=J,!((a=un(r,r===K?a:0,r.cancelPendingCommit!==null||r.timeoutHandle!==-1))&3)||dn(r,a)||(n=!0,e6(r,a))}r=r.next}while(n);y3=!1}}function C3(){w3()}function w3(){v3=_3=!1;var e=0;b3!==0&&function(){var e=window.event;return e&&e.type===`popstate`?e!==cb&&(cb=e,!0):(cb=null,!1)}()&&(e=b3);for(var t=_t(),n=null,r=h3;r!==null;){var i=r.next,a=T3(r,t);a===0?(r.next=null,n===null?h3=i:n.next=i,i===null&&(g3=n)):(n=r,(e!==0||a&3)&&(v3=!0)),r=i}X!==0&&X!==5||S3(e,!1),b3!==0&&(b3=0)}function T3(e,t){for(var n=e.suspendedLanes,r=e.pingedLanes,i=e.expirationTimes,a=e.pendingLanes&-62914561;0<a;){var o=31-nn(a),s=1<<o,c=i[o];c===-1?((s&n)===0||(s&r)!==0)&&(i[o]=pn(s,t)):c<=t&&(e.expiredLanes|=s),a&=~s}if(t=K,n=J,n=un(e,e===t?n:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1),r=e.callbackNode,n===0||e===t&&(Y===2||Y===9)||e.cancelPendingCommit!==null)return r!==null&&r!==null&&mt(r),e.callbackNode=null,e.callbackPriority=0;if(!(n&3)||dn(e,n)){if((t=n&-n)===e.callbackPriority)return t;switch(r!==null&&mt(r),M(n)){case 2:case 8:n=bt;break;case 32:n=xt;break;case 268435456:n=Ct;break;default:n=xt}return r=E3.bind(null,e),n=pt(n,r),e.callbackPriority=t,e.callbackNode=n,t}return r!==null&&r!==null&&mt(r),e.callbackPriority=2,e.callbackNode=null,2}function E3(e,t){if(X!==0&&X!==5)return e.callbackNode=null,e.callbackPriority=0,null;var n=e.callbackNode;if(s3()&&e.callbackNode!==n)return null;var r=J;return(r=un(e,e===K?r:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1))===0?null:(a4(e,r,t),T3(e,_t()),e.callbackNode!=null&&e.callbackNode===n?E3.bind(null,e):null)}function e6(e,t){if(s3())return null;a4(e,t,!0)}function t6(){if(b3===0){var e=fd;e===0&&(e=on,!((on<<=1)&261888)&&(on=256)),b3=e}return b3}function n6(e){return e==null||typeof e==`symbol`||typeof e==`boolean`?null:typeof e==`function`?e:yi(e)}function r6(e,t,n,r,i){if(t===`submit`&&n&&n.stateNode===i){var a=n6((i[En]||null).action),o=r.submitter;o&&(t=(t=o[En]||null)?n6(t.formAction):o.getAttribute(`formAction`))!==null&&(a=t,o=null);var s=new ma(`action`,`action`,null,r,i);e.push({event:s,listeners:[{instance:null,listener:function(){if(r.defaultPrevented){if(b3!==0){var e=new FormData(i,o);Eh(n,{pending:!0,data:e,method:i.method,action:a},null,e)}}else typeof a==`function`&&(s.preventDefault(),e=new FormData(i,o),Eh(n,{pending:!0,data:e,method:i.method,action:a},a,e))},currentTarget:i}]})}}for(var i6=0;i6<gc.length;i6++){var a6=gc[i6];_c(a6.toLowerCase(),`on`+(a6[0].toUpperCase()+a6.slice(1)))}_c(cc,`onAnimationEnd`),_c(lc,`onAnimationIteration`),_c(uc,`onAnimationStart`),_c(`dblclick`,`onDoubleClick`),_c(`focusin`,`onFocus`),_c(`focusout`,`onBlur`),_c(dc,`onTransitionRun`),_c(fc,`onTransitionStart`),_c(pc,`onTransitionCancel`),_c(mc,`onTransitionEnd`),_r(`onMouseEnter`,[`mouseout`,`mouseover`]),_r(`onMouseLeave`,[`mouseout`,`mouseover`]),_r(`onPointerEnter`,[`pointerout`,`pointerover`]),_r(`onPointerLeave`,[`pointerout`,`pointerover`]),gr(`onChange`,`change click focusin focusout input keydown keyup selectionchange`.split(` `)),gr(`onSelect`,`focusout contextmenu dragend focusin keydown keyup mousedown mouseup selectionchange`.split(` `)),gr(`onBeforeInput`,[`compositionend`,`keypress`,`textInput`,`paste`]),gr(`onCompositionEnd`,`compositionend focusout keydown keypress keyup mousedown`.split(` `)),gr(`onCompositionStart`,`compositionstart focusout keydown keypress keyup mousedown`.split(` `)),gr(`onCompositionUpdate`,`compositionupdate focusout keydown keypress keyup mousedown`.split(` `));var o6=`abort canplay canplaythrough durationchange emptied encrypted ended error loadeddata loadedmetadata loadstart pause play playing progress ratechange resize seeked seeking stalled suspend timeupdate volumechange waiting`.split(` `),s6=new Set(`beforetoggle cancel close invalid load scroll scrollend toggle`.split(` `).concat(o6));function c6(e,t){t=!!(t&4);for(var n=0;n<e.length;n++){var r=e[n],i=r.event;r=r.listeners;e:{var a=void 0;if(t)for(var o=r.length-1;0<=o;o--){var s=r[o],c=s.instance,l=s.currentTarget;if(s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){Sc(e)}i.currentTarget=null,a=c}else for(o=0;o<r.length;o++){if(s=r[o],c=s.instance,l=s.currentTarget,s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){Sc(e)}i.currentTarget=null,a=c}}}}function Q(e,t){var n=t[tr];n===void 0&&(n=t[tr]=new Set);var r=e+`__bubble`;n.has(r)||(f6(t,e,2,!1),n.add(r))}function l6(e,t,n){var r=0;t&&(r|=4),f6(n,e,r,t)}var u6=`_reactListening`+Math.random().toString(36).slice(2);function d6(e){if(!e[u6]){e[u6]=!0,mr.forEach(function(t){t!==`selectionchange`&&(s6.has(t)||l6(t,!1,e),l6(t,!0,e))});var t=e.nodeType===9?e:e.ownerDocument;t===null||t[u6]||(t[u6]=!0,l6(`selectionchange`,!1,t))}}function f6(e,t,n,r){switch(a7(t)){case 2:var i=E5;break;case 8:i=e7;break;default:i=t7}n=i.bind(null,t,n,e),i=void 0,!ra||t!==`touchstart`&&t!==`touchmove`&&t!==`wheel`||(i=!0),r?i===void 0?e.addEventListener(t,n,!0):e.addEventListener(t,n,{capture:!0,passive:i}):i===void 0?e.addEventListener(t,n,!1):e.addEventListener(t,n,{passive:i})}function p6(e,t,n,r,i){var o=r;if(!(t&1)&&!(t&2)&&r!==null)e:for(;;){if(r===null)return;var s=r.tag;if(s===3||s===4){var c=r.stateNode.containerInfo;if(c===i)break;if(s===4)for(s=r.return;s!==null;){var l=s.tag;if((l===3||l===4)&&s.stateNode.containerInfo===i)return;s=s.return}for(;c!==null;){if((s=cr(c))===null)return;if((l=s.tag)===5||l===6||l===26||l===27){r=o=s;continue e}c=c.parentNode}}r=r.return}ea(function(){var r=o,i=Si(n),s=[];e:{var c=hc.get(e);if(c!==void 0){var l=ma,u=e;switch(e){case`keypress`:if(la(n)===0)break e;case`keydown`:case`keyup`:l=so;break;case`focusin`:u=`focus`,l=Ca;break;case`focusout`:u=`blur`,l=Ca;break;case`beforeblur`:case`afterblur`:l=Ca;break;case`click`:if(n.button===2)break e;case`auxclick`:case`dblclick`:case`mousedown`:case`mousemove`:case`mouseup`:case`mouseout`:case`mouseover`:case`contextmenu`:l=xa;break;case`drag`:case`dragend`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`dragstart`:case`drop`:l=Sa;break;case`touchcancel`:case`touchend`:case`touchmove`:case`touchstart`:l=uo;break;case cc:case lc:case uc:l=wa;break;case mc:l=fo;break;case`scroll`:case`scrollend`:l=ga;break;case`wheel`:l=po;break;case`copy`:case`cut`:case`paste`:l=Ta;break;case`gotpointercapture`:case`lostpointercapture`:case`pointercancel`:case`pointerdown`:case`pointermove`:case`pointerout`:case`pointerover`:case`pointerup`:l=co;break;case`submit`:l=lo;break;case`toggle`:case`beforetoggle`:l=mo}var d=!!(t&4),f=!d&&(e===`scroll`||e===`scrollend`),p=d?c===null?null:c+`Capture`:c;d=[];for(var m=r,h;m!==null;){var g=m;if(h=g.stateNode,(g=g.tag)!==5&&g!==26&&g!==27||h===null||p===null||(g=ta(m,p))!=null&&d.push(m6(m,g,h)),f)break;m=m.return}0<d.length&&(c=new l(c,u,null,n,i),s.push({event:c,listeners:d}))}}if(!(t&7)){e:{if(l=e===`mouseover`||e===`pointerover`,c=e===`mouseout`||e===`pointerout`,l&&n!==xi&&(u=n.relatedTarget||n.fromElement)&&(cr(u)||u[er]))break e;(c||l)&&(u=i.window===i?i:(l=i.ownerDocument)?l.defaultView||l.parentWindow:window,c?(l=n.relatedTarget||n.toElement,c=r,(l=l?cr(l):null)!==null&&(f=a(l),d=l.tag,l!==f||d!==5&&d!==27&&d!==6)&&(l=null)):(c=null,l=r),c!==l&&(d=xa,g=`onMouseLeave`,p=`onMouseEnter`,m=`mouse`,(e===`pointerout`||e===`pointerover`)&&(d=co,g=`onPointerLeave`,p=`onPointerEnter`,m=`pointer`),f=c==null?u:ur(c),h=l==null?u:ur(l),u=new d(g,m+`leave`,c,n,i),u.target=f,u.relatedTarget=h,g=null,cr(i)===r&&(d=new d(p,m+`enter`,l,n,i),d.target=h,d.relatedTarget=f,g=d),f=g,d=c&&l?C(c,l,g6):null,c!==null&&_6(s,u,c,d,!1),l!==null&&f!==null&&_6(s,f,l,d,!0)))}e:{if(c=r?ur(r):window,(l=c.nodeName&&c.nodeName.toLowerCase())===`select`||l===`input`&&c.type===`file`)var _=F;else if(es(c)){if(os)_=hs;else{_=ps;var v=fs}}else!(l=c.nodeName)||l.toLowerCase()!==`input`||c.type!==`checkbox`&&c.type!==`radio`?r&&gi(r.elementType)&&(_=F):_=ms;if(_&&=_(e,r)){ts(s,_,n,i);break e}v&&v(e,c,r)}switch(v=r?ur(r):window,e){case`focusin`:(es(v)||v.contentEditable===`true`)&&(Ts=v,Es=r,ec=null);break;case`focusout`:ec=Es=Ts=null;break;case`mousedown`:tc=!0;break;case`contextmenu`:case`mouseup`:case`dragend`:tc=!1,nc(s,n,i);break;case`selectionchange`:if(ws)break;case`keydown`:case`keyup`:nc(s,n,i)}var y;if(ho)e:{switch(e){case`compositionstart`:var b=`onCompositionStart`;break e;case`compositionend`:b=`onCompositionEnd`;break e;case`compositionupdate`:b=`onCompositionUpdate`;break e}b=void 0}else Co?xo(e,n)&&(b=`onCompositionEnd`):e===`keydown`&&n.keyCode===229&&(b=`onCompositionStart`);b&&(vo&&n.locale!==`ko`&&(Co||b!==`onCompositionStart`?b===`onCompositionEnd`&&Co&&(y=ca()):(aa=i,oa=`value`in aa?aa.value:aa.textContent,Co=!0)),v=h6(r,b),0<v.length&&(b=new Ea(b,e,null,n,i),s.push({event:b,listeners:v}),(y||(y=So(n))!==null)&&(b.data=y))),(y=_o?wo(e,n):To(e,n))&&(b=h6(r,`onBeforeInput`),0<b.length&&(v=new Ea(`onBeforeInput`,`beforeinput`,null,n,i),s.push({event:v,listeners:b}),v.data=y)),r6(s,e,r,n,i)}c6(s,t)})}function m6(e,t,n){return{instance:e,listener:t,currentTarget:n}}function h6(e,t){for(var n=t+`Capture`,r=[];e!==null;){var i=e,a=i.stateNode;if((i=i.tag)!==5&&i!==26&&i!==27||a===null||((i=ta(e,n))!=null&&r.unshift(m6(e,i,a)),(i=ta(e,t))!=null&&r.push(m6(e,i,a))),e.tag===3)return r;e=e.return}return[]}function g6(e){if(e===null)return null;do e=e.return;while(e&&e.tag!==5&&e.tag!==27);return e||null}function _6(e,t,n,r,i){for(var a=t._reactName,o=[];n!==null&&n!==r;){var s=n,c=s.alternate,l=s.stateNode;if(s=s.tag,c!==null&&c===r)break;s!==5&&s!==26&&s!==27||l===null||(c=l,i?(l=ta(n,a))!=null&&o.unshift(m6(n,l,c)):i||(l=ta(n,a))!=null&&o.push(m6(n,l,c))),n=n.return}o.length!==0&&e.push({event:t,listeners:o})}var v6=/\r\n?/g,y6=/\u0000|\uFFFD/g;function b6(e){return(typeof e==`string`?e:``+e).replace(v6,`
`).replace(y6,``)}function x6(e,t){return t=b6(t),b6(e)===t}function $(e,t,n,r,a,o){switch(n){case`children`:if(typeof r==`string`)t===`body`||t===`textarea`&&r===``||fi(e,r);else if(typeof r==`number`||typeof r==`bigint`)t!==`body`&&fi(e,``+r);else return;break;case`className`:wr(e,`class`,r);break;case`tabIndex`:wr(e,`tabindex`,r);break;case`dir`:case`role`:case`viewBox`:case`width`:case`height`:wr(e,n,r);break;case`style`:hi(e,r,o);return;case`data`:if(t!==`object`){wr(e,`data`,r);break}case`src`:case`href`:if(r===``&&(t!==`a`||n!==`href`)||r==null||typeof r==`function`||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=yi(r),e.setAttribute(n,r);break;case`action`:case`formAction`:if(typeof r==`function`){e.setAttribute(n,`javascript:throw new Error('A React form was unexpectedly submitted. If you called form.submit() manually, consider using form.requestSubmit() instead. If you\\'re trying to use event.stopPropagation() in a submit event handler, consider also calling event.preventDefault().')`);break}if(typeof o==`function`&&(n===`formAction`?(t!==`input`&&$(e,t,`name`,a.name,a,null),$(e,t,`formEncType`,a.formEncType,a,null),$(e,t,`formMethod`,a.formMethod,a,null),$(e,t,`formTarget`,a.formTarget,a,null)):($(e,t,`encType`,a.encType,a,null),$(e,t,`method`,a.method,a,null),$(e,t,`target`,a.target,a,null))),r==null||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=yi(r),e.setAttribute(n,r);break;case`onClick`:r!=null&&(e.onclick=bi);return;case`onScroll`:r!=null&&Q(`scroll`,e);return;case`onScrollEnd`:r!=null&&Q(`scrollend`,e);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`multiple`:e.multiple=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`muted`:e.muted=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`defaultValue`:case`defaultChecked`:case`innerHTML`:case`ref`:case`autoFocus`:break;case`xlinkHref`:if(r==null||typeof r==`function`||typeof r==`boolean`||typeof r==`symbol`){e.removeAttribute(`xlink:href`);break}n=yi(r),e.setAttributeNS(`http://www.w3.org/1999/xlink`,`xlink:href`,n);break;case`contentEditable`:case`spellCheck`:case`draggable`:case`value`:case`autoReverse`:case`externalResourcesRequired`:case`focusable`:case`preserveAlpha`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`inert`:case`allowFullScreen`:case`async`:case`autoPlay`:case`controls`:case`credentialless`:case`default`:case`defer`:case`disabled`:case`disablePictureInPicture`:case`disableRemotePlayback`:case`formNoValidate`:case`hidden`:case`loop`:case`noModule`:case`noValidate`:case`open`:case`playsInline`:case`readOnly`:case`required`:case`reversed`:case`scoped`:case`seamless`:case`itemScope`:r&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,``):e.removeAttribute(n);break;case`capture`:case`download`:!0===r?e.setAttribute(n,``):!1!==r&&r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`cols`:case`rows`:case`size`:case`span`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`&&!isNaN(r)&&1<=r?e.setAttribute(n,r):e.removeAttribute(n);break;case`rowSpan`:case`start`:r==null||typeof r==`function`||typeof r==`symbol`||isNaN(r)?e.removeAttribute(n):e.setAttribute(n,r);break;case`popover`:Q(`beforetoggle`,e),Q(`toggle`,e),Cr(e,`popover`,r);break;case`xlinkActuate`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:actuate`,r);break;case`xlinkArcrole`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:arcrole`,r);break;case`xlinkRole`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:role`,r);break;case`xlinkShow`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:show`,r);break;case`xlinkTitle`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:title`,r);break;case`xlinkType`:Tr(e,`http://www.w3.org/1999/xlink`,`xlink:type`,r);break;case`xmlBase`:Tr(e,`http://www.w3.org/XML/1998/namespace`,`xml:base`,r);break;case`xmlLang`:Tr(e,`http://www.w3.org/XML/1998/namespace`,`xml:lang`,r);break;case`xmlSpace`:Tr(e,`http://www.w3.org/XML/1998/namespace`,`xml:space`,r);break;case`is`:Cr(e,`is`,r);break;case`innerText`:case`textContent`:return;default:if(!(2<n.length)||n[0]!==`o`&&n[0]!==`O`||n[1]!==`n`&&n[1]!==`N`)n=_i.get(n)||n,Cr(e,n,r);else return}N=!0}function S6(e,t,n,r,a,o){switch(n){case`style`:hi(e,r,o);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`children`:if(typeof r==`string`)fi(e,r);else if(typeof r==`number`||typeof r==`bigint`)fi(e,``+r);else return;break;case`onScroll`:r!=null&&Q(`scroll`,e);return;case`onScrollEnd`:r!=null&&Q(`scrollend`,e);return;case`onClick`:r!=null&&(e.onclick=bi);return;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`innerHTML`:case`ref`:case`innerText`:case`textContent`:return;default:if(!hr.hasOwnProperty(n))e:{if(n[0]===`o`&&n[1]===`n`&&(a=n.endsWith(`Capture`),o=n.slice(2,a?n.length-7:void 0),t=e[En]||null,typeof(t=t==null?null:t[n])==`function`&&e.removeEventListener(o,t,a),typeof r==`function`)){typeof t!=`function`&&t!==null&&(n in e?e[n]=null:e.hasAttribute(n)&&e.removeAttribute(n)),e.addEventListener(o,r,a);break e}N=!0,n in e?e[n]=r:!0===r?e.setAttribute(n,``):Cr(e,n,r)}return}N=!0}function C6(e,t,n){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`img`:Q(`error`,e),Q(`load`,e);var r=!1,a=!1,o;for(o in n)if(n.hasOwnProperty(o)){var s=n[o];if(s!=null)switch(o){case`src`:r=!0;break;case`srcSet`:a=!0;break;case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:$(e,t,o,s,n,null)}}a&&$(e,t,`srcSet`,n.srcSet,n,null),r&&$(e,t,`src`,n.src,n,null);return;case`input`:Q(`invalid`,e);var c=o=s=a=null,l=null,u=null;for(r in n)if(n.hasOwnProperty(r)){var d=n[r];if(d!=null)switch(r){case`name`:a=d;break;case`type`:s=d;break;case`checked`:l=d;break;case`defaultChecked`:u=d;break;case`value`:o=d;break;case`defaultValue`:c=d;break;case`children`:case`dangerouslySetInnerHTML`:if(d!=null)throw Error(i(137,t));break;default:$(e,t,r,d,n,null)}}si(e,o,c,l,u,s,a,!1);return;case`select`:for(a in Q(`invalid`,e),r=s=o=null,n)if(n.hasOwnProperty(a)&&(c=n[a])!=null)switch(a){case`value`:o=c;break;case`defaultValue`:s=c;break;case`multiple`:r=c;default:$(e,t,a,c,n,null)}t=o,n=s,e.multiple=!!r,t==null?n!=null&&li(e,!!r,n,!0):li(e,!!r,t,!1);return;case`textarea`:for(s in Q(`invalid`,e),o=a=r=null,n)if(n.hasOwnProperty(s)&&(c=n[s])!=null)switch(s){case`value`:r=c;break;case`defaultValue`:a=c;break;case`children`:o=c;break;case`dangerouslySetInnerHTML`:if(c!=null)throw Error(i(91));break;default:$(e,t,s,c,n,null)}di(e,r,a,o);return;case`option`:for(l in n)n.hasOwnProperty(l)&&(r=n[l])!=null&&(l===`selected`?e.selected=r&&typeof r!=`function`&&typeof r!=`symbol`:$(e,t,l,r,n,null));return;case`dialog`:Q(`beforetoggle`,e),Q(`toggle`,e),Q(`cancel`,e),Q(`close`,e);break;case`iframe`:case`object`:Q(`load`,e);break;case`video`:case`audio`:for(r=0;r<o6.length;r++)Q(o6[r],e);break;case`image`:Q(`error`,e),Q(`load`,e);break;case`details`:Q(`toggle`,e);break;case`embed`:case`source`:case`link`:Q(`error`,e),Q(`load`,e);case`area`:case`base`:case`br`:case`col`:case`hr`:case`keygen`:case`meta`:case`param`:case`track`:case`wbr`:case`menuitem`:for(u in n)if(n.hasOwnProperty(u)&&(r=n[u])!=null)switch(u){case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:$(e,t,u,r,n,null)}return;default:if(gi(t)){for(d in n)n.hasOwnProperty(d)&&(r=n[d])!==void 0&&S6(e,t,d,r,n,void 0);return}}for(c in n)n.hasOwnProperty(c)&&(r=n[c])!=null&&$(e,t,c,r,n,null)}var w6={};function T6(e,t,n,r){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`input`:var a=null,o=null,s=null,c=null,l=null,u=null,d=null;for(m in n){var f=n[m];if(n.hasOwnProperty(m)&&f!=null)switch(m){case`checked`:case`value`:break;case`defaultValue`:l=f;default:r.hasOwnProperty(m)||$(e,t,m,null,r,f)}}for(var p in r){var m=r[p];if(f=n[p],r.hasOwnProperty(p)&&(m!=null||f!=null))switch(p){case`type`:m!==f&&(N=!0),o=m;break;case`name`:m!==f&&(N=!0),a=m;break;case`checked`:m!==f&&(N=!0),u=m;break;case`defaultChecked`:m!==f&&(N=!0),d=m;break;case`value`:m!==f&&(N=!0),s=m;break;case`defaultValue`:m!==f&&(N=!0),c=m;break;case`children`:case`dangerouslySetInnerHTML`:if(m!=null)throw Error(i(137,t));break;default:m!==f&&$(e,t,p,m,r,f)}}oi(e,s,c,l,u,d,o,a);return;case`select`:for(o in m=s=c=p=null,n)if(l=n[o],n.hasOwnProperty(o)&&l!=null)switch(o){case`value`:break;case`multiple`:m=l;default:r.hasOwnProperty(o)||$(e,t,o,null,r,l)}for(a in r)if(o=r[a],l=n[a],r.hasOwnProperty(a)&&(o!=null||l!=null))switch(a){case`value`:o!==l&&(N=!0),p=o;break;case`defaultValue`:o!==l&&(N=!0),c=o;break;case`multiple`:o!==l&&(N=!0),s=o;default:o!==l&&$(e,t,a,o,r,l)}t=c,n=s,r=m,p==null?!!r!=!!n&&(t==null?li(e,!!n,n?[]:``,!1):li(e,!!n,t,!0)):li(e,!!n,p,!1);return;case`textarea`:for(c in m=p=null,n)if(a=n[c],n.hasOwnProperty(c)&&a!=null&&!r.hasOwnProperty(c))switch(c){case`value`:case`children`:break;default:$(e,t,c,null,r,a)}for(s in r)if(a=r[s],o=n[s],r.hasOwnProperty(s)&&(a!=null||o!=null))switch(s){case`value`:a!==o&&(N=!0),p=a;break;case`defaultValue`:a!==o&&(N=!0),m=a;break;case`children`:break;case`dangerouslySetInnerHTML`:if(a!=null)throw Error(i(91));break;default:a!==o&&$(e,t,s,a,r,o)}ui(e,p,m);return;case`option`:for(var h in n)p=n[h],n.hasOwnProperty(h)&&p!=null&&!r.hasOwnProperty(h)&&(h===`selected`?e.selected=!1:$(e,t,h,null,r,p));for(l in r)p=r[l],m=n[l],r.hasOwnProperty(l)&&p!==m&&(p!=null||m!=null)&&(l===`selected`?(p!==m&&(N=!0),e.selected=p&&typeof p!=`function`&&typeof p!=`symbol`):$(e,t,l,p,r,m));return;case`img`:case`link`:case`area`:case`base`:case`br`:case`col`:case`embed`:case`hr`:case`keygen`:case`meta`:case`param`:case`source`:case`track`:case`wbr`:case`menuitem`:for(var g in n)p=n[g],n.hasOwnProperty(g)&&p!=null&&!r.hasOwnProperty(g)&&$(e,t,g,null,r,p);for(u in r)if(p=r[u],m=n[u],r.hasOwnProperty(u)&&p!==m&&(p!=null||m!=null))switch(u){case`children`:case`dangerouslySetInnerHTML`:if(p!=null)throw Error(i(137,t));break;default:$(e,t,u,p,r,m)}return;default:if(gi(t)){for(var _ in n)p=n[_],n.hasOwnProperty(_)&&p!==void 0&&!r.hasOwnProperty(_)&&S6(e,t,_,void 0,r,p);for(d in r)p=r[d],m=n[d],!r.hasOwnProperty(d)||p===m||p===void 0&&m===void 0||S6(e,t,d,p,r,m);return}}for(var v in n)p=n[v],n.hasOwnProperty(v)&&p!=null&&!r.hasOwnProperty(v)&&$(e,t,v,null,r,p);for(f in r)p=r[f],m=n[f],!r.hasOwnProperty(f)||p===m||p==null&&m==null||$(e,t,f,p,r,m)}function E6(e){switch(e){case`css`:case`script`:case`font`:case`img`:case`image`:case`input`:case`link`:return!0;default:return!1}}function eb(){if(typeof performance.getEntriesByType==`function`){for(var e=0,t=0,n=performance.getEntriesByType(`resource`),r=0;r<n.length;r++){var i=n[r],a=i.transferSize,o=i.initiatorType,s=i.duration;if(a&&s&&E6(o)){for(o=0,s=i.responseEnd,r+=1;r<n.length;r++){var c=n[r],l=c.startTime;if(l>s)break;var u=c.transferSize,d=c.initiatorType;u&&E6(d)&&(c=c.responseEnd,o+=u*(c<s?1:(s-l)/(c-l)))}if(--r,t+=8*(a+o)/(i.duration/1e3),e++,10<e)break}}if(0<e)return t/e/1e6}return navigator.connection&&typeof(e=navigator.connection.downlink)==`number`?e:5}var tb=null,nb=null;function rb(e){return e.nodeType===9?e:e.ownerDocument}function ib(e){switch(e){case`http://www.w3.org/2000/svg`:return 1;case`http://www.w3.org/1998/Math/MathML`:return 2;default:return 0}}function ab(e,t){if(e===0)switch(t){case`svg`:return 1;case`math`:return 2;default:return 0}return e===1&&t===`foreignObject`?0:e}function ob(e,t,n,r){return n=rb(n).createElement(e),n[Tn]=r,n[En]=t,C6(n,e,t),fr(n),n}function sb(e,t){return e===`textarea`||e===`noscript`||typeof t.children==`string`||typeof t.children==`number`||typeof t.children==`bigint`||typeof t.dangerouslySetInnerHTML==`object`&&t.dangerouslySetInnerHTML!==null&&t.dangerouslySetInnerHTML.__html!=null}var cb=null,lb=typeof setTimeout==`function`?setTimeout:void 0,ub=typeof clearTimeout==`function`?clearTimeout:void 0,db=typeof Promise==`function`?Promise:void 0,fb=typeof requestAnimationFrame==`function`?requestAnimationFrame:lb,pb=typeof queueMicrotask==`function`?queueMicrotask:db===void 0?lb:function(e){return db.resolve(null).then(e).catch(mb)};function mb(e){setTimeout(function(){throw e})}function hb(e){return e===`head`}function gb(e,t){var n=t,r=0;do{var i=n.nextSibling;if(e.removeChild(n),i&&i.nodeType===8){if((n=i.data)===`/$`||n===`/&`){if(r===0){e.removeChild(i),w7(t);return}r--}else if(n===`$`||n===`$?`||n===`$~`||n===`$!`||n===`&`)r++;else if(n===`html`)lx(e.ownerDocument.documentElement);else if(n===`head`){n=e.ownerDocument.head,lx(n);for(var a=n.firstChild;a;){var o=a.nextSibling,s=a.nodeName;a[ar]||s===`SCRIPT`||s===`STYLE`||s===`LINK`&&a.rel.toLowerCase()===`stylesheet`||n.removeChild(a),a=o}}else n===`body`&&lx(e.ownerDocument.body)}n=i}while(n);w7(t)}function _b(e,t){var n=e;e=0;do{var r=n.nextSibling;if(n.nodeType===1?t?(n._stashedDisplay=n.style.display,n.style.display=`none`):(n.style.display=n._stashedDisplay||``,n.getAttribute(`style`)===``&&n.removeAttribute(`style`)):n.nodeType===3&&(t?(n._stashedText=n.nodeValue,n.nodeValue=``):n.nodeValue=n._stashedText||``),r&&r.nodeType===8){if((n=r.data)===`/$`){if(e===0)break;e--}else n!==`$`&&n!==`$?`&&n!==`$~`&&n!==`$!`||e++}n=r}while(n)}function vb(e,t,n){if(t=CSS.escape(t)===t?t:`r-`+btoa(t).replace(/=/g,``),e.style.viewTransitionName=t,n!=null&&(e.style.viewTransitionClass=n),(n=getComputedStyle(e)).display===`inline`){if((t=e.getClientRects()).length===1)var r=1;else for(var i=r=0;i<t.length;i++){var a=t[i];0<a.width&&0<a.height&&r++}r===1&&(e=e.style,e.display=t.length===1?`inline-block`:`block`,e.marginTop=`-`+n.paddingTop,e.marginBottom=`-`+n.paddingBottom)}}function yb(e,t){e=e.style,t=t.style;var n=t==null?null:t.hasOwnProperty(`viewTransitionName`)?t.viewTransitionName:t.hasOwnProperty(`view-transition-name`)?t[`view-transition-name`]:null;e.viewTransitionName=n==null||typeof n==`boolean`?``:(``+n).trim(),n=t==null?null:t.hasOwnProperty(`viewTransitionClass`)?t.viewTransitionClass:t.hasOwnProperty(`view-transition-class`)?t[`view-transition-class`]:null,e.viewTransitionClass=n==null||typeof n==`boolean`?``:(``+n).trim(),e.display===`inline-block`&&(t==null?e.display=e.margin=``:(n=t.display,e.display=n==null||typeof n==`boolean`?``:n,(n=t.margin)==null?(n=t.hasOwnProperty(`marginTop`)?t.marginTop:t[`margin-top`],e.marginTop=n==null||typeof n==`boolean`?``:n,t=t.hasOwnProperty(`marginBottom`)?t.marginBottom:t[`margin-bottom`],e.marginBottom=t==null||typeof t==`boolean`?``:t):e.margin=n))}function bb(e,t,n){return n=n.ownerDocument.defaultView,{rect:e,abs:t.position===`absolute`||t.position===`fixed`,clip:t.clipPath!==`none`||t.overflow!==`visible`||t.filter!==`none`||t.mask!==`none`||t.mask!==`none`||t.borderRadius!==`0px`,view:0<=e.bottom&&0<=e.right&&e.top<=n.innerHeight&&e.left<=n.innerWidth}}function xb(e){return bb(e.getBoundingClientRect(),getComputedStyle(e),e)}function Sb(e){var t=e.getBoundingClientRect();t=new DOMRect(t.x+2e4,t.y+2e4,t.width,t.height);var n=getComputedStyle(e);return bb(t,n,e)}function Cb(e){return e.documentElement.clientHeight}function wb(e){this.addEventListener(`load`,e),this.addEventListener(`error`,e)}function Tb(e,t,n,r,i,a,o,s,c){var l=t.nodeType===9?t:t.ownerDocument;try{var u=l.startViewTransition({update:function(){var t=l.defaultView,n=t.navigation&&t.navigation.transition,o=l.fonts.status;r();var s=[];if(o===`loaded`&&(Cb(l),l.fonts.status===`loading`&&s.push(l.fonts.ready)),o=s.length,e!==null)for(var c=e.suspenseyImages,u=0,d=0;d<c.length;d++){var f=c[d];if(!f.complete){var p=f.getBoundingClientRect();if(0<p.bottom&&0<p.right&&p.top<t.innerHeight&&p.left<t.innerWidth){if((u+=o5(f))>l5){s.length=o;break}f=new Promise(wb.bind(f)),s.push(f)}}}if(0<s.length)return t=Promise.race([Promise.all(s),new Promise(function(e){return setTimeout(e,500)})]).then(i,i),(n?Promise.allSettled([n.finished,t]):t).then(a,a);if(i(),n)return n.finished.then(a,a);a()},types:n});l.__reactViewTransition=u;var d=[];return u.ready.then(function(){for(var e=l.documentElement.getAnimations({subtree:!0}),t=0;t<e.length;t++){var n=e[t],r=n.effect,i=r.pseudoElement;if(i!=null&&i.startsWith(`::view-transition`)){d.push(n),n=r.getKeyframes();for(var a=i=void 0,s=!0,c=0;c<n.length;c++){var u=n[c],f=u.width;if(i===void 0)i=f;else if(i!==f){s=!1;break}if(f=u.height,a===void 0)a=f;else if(a!==f){s=!1;break}delete u.width,delete u.height,u.transform===`none`&&delete u.transform}s&&i!==void 0&&a!==void 0&&(r.setKeyframes(n),(s=getComputedStyle(r.target,r.pseudoElement)).width!==i||s.height!==a)&&(s=n[0],s.width=i,s.height=a,s=n[n.length-1],s.width=i,s.height=a,r.setKeyframes(n))}}o()},function(e){l.__reactViewTransition===u&&(l.__reactViewTransition=null);try{if(typeof e==`object`&&e)switch(e.name){case`InvalidStateError`:(e.message===`View transition was skipped because document visibility state is hidden.`||e.message===`Skipping view transition because document visibility state has become hidden.`||e.message===`Skipping view transition because viewport size changed.`||e.message===`Transition was aborted because of invalid state`)&&(e=null)}e!==null&&c(e)}finally{r(),i(),o()}}),u.finished.finally(function(){for(var e=0;e<d.length;e++)d[e].cancel();l.__reactViewTransition===u&&(l.__reactViewTransition=null),s()}),u}catch{return r(),i(),o(),null}}function Eb(e,t){this._scope=document.documentElement,this._selector=`::view-transition-`+e+`(`+t+`)`}Eb.prototype.animate=function(e,t){return t=typeof t==`number`?{duration:t}:w({},t),t.pseudoElement=this._selector,this._scope.animate(e,t)},Eb.prototype.getAnimations=function(){for(var e=this._scope,t=this._selector,n=e.getAnimations({subtree:!0}),r=[],i=0;i<n.length;i++){var a=n[i].effect;a!==null&&a.target===e&&a.pseudoElement===t&&r.push(n[i])}return r},Eb.prototype.getComputedStyle=function(){return getComputedStyle(this._scope,this._selector)};function e8(e){return{name:e,group:new Eb(`group`,e),imagePair:new Eb(`image-pair`,e),old:new Eb(`old`,e),new:new Eb(`new`,e)}}function t8(e){this._fragmentFiber=e,this._observers=this._eventListeners=null}t8.prototype.addEventListener=function(e,t,n){var r=null,i=null;if(!(n!=null&&typeof n!=`boolean`&&(r=n.signal||null)!==null&&r.aborted)){this._eventListeners===null&&(this._eventListeners=[]);var a=this._eventListeners;if(o8(a,e,t,n)===-1){var o=this,s=t;n!=null&&typeof n!=`boolean`&&!0===n.once&&(s=function(r){o.removeEventListener(e,t,n),typeof t==`function`?t.call(this,r):t.handleEvent(r)}),r!==null&&(i=o.removeEventListener.bind(o,e,t,n),r.addEventListener(`abort`,i,{once:!0}),i=r.removeEventListener.bind(r,`abort`,i)),r=i8(n),a.push({type:e,listener:t,optionsOrUseCapture:n,attachedListener:s,cleanup:i}),f(this._fragmentFiber.child,!1,n8,e,s,r)}this._eventListeners=a}};function n8(e,t,n,r){return _(e).addEventListener(t,n,r),!1}t8.prototype.removeEventListener=function(e,t,n){var r=this._eventListeners;if(r!==null&&(t=o8(r,e,t,n))!==-1){var i=r[t];n=i.attachedListener;var a=i.cleanup;i=i8(i.optionsOrUseCapture),f(this._fragmentFiber.child,!1,r8,e,n,i),r.splice(t,1),a!==null&&a()}};function r8(e,t,n,r){return _(e).removeEventListener(t,n,r),!1}function i8(e){return e!=null&&typeof e!=`boolean`&&(!0===e.once||e.signal instanceof AbortSignal)?{capture:e.capture,passive:e.passive}:e}function a8(e){return e==null?`c=0`:typeof e==`boolean`?`c=`+(e?`1`:`0`):`c=`+(e.capture?`1`:`0`)}function o8(e,t,n,r){if(e.length===0)return-1;r=a8(r);for(var i=0;i<e.length;i++){var a=e[i];if(a.type===t&&a.listener===n&&a8(a.optionsOrUseCapture)===r)return i}return-1}t8.prototype.dispatchEvent=function(e){var t=p(this._fragmentFiber);if(t===null)return!0;t=_(t);var n=this._eventListeners;if(n!==null&&0<n.length||!e.bubbles){var r=t.nodeType===9?t.createComment(``):document.createTextNode(``);if(n)for(var i=0;i<n.length;i++){var a=n[i];r.addEventListener(a.type,a.attachedListener,i8(a.optionsOrUseCapture))}if(t.appendChild(r),e=r.dispatchEvent(e),n)for(i=0;i<n.length;i++)a=n[i],r.removeEventListener(a.type,a.attachedListener,i8(a.optionsOrUseCapture));return t.removeChild(r),e}return t.dispatchEvent(e)},t8.prototype.focus=function(e){f(this._fragmentFiber.child,!0,s8,e,void 0,void 0)};function s8(e,t){return e.tag!==6&&(e=_(e),ox(e,t))}t8.prototype.focusLast=function(e){var t=[];f(this._fragmentFiber.child,!0,c8,t,void 0,void 0);for(var n=t.length-1;0<=n&&!s8(t[n],e);n--);};function c8(e,t){return t.push(e),!1}t8.prototype.blur=function(){var e=p(this._fragmentFiber);e!==null&&(e=_(e),(e=rb(e).activeElement)!==null&&f(this._fragmentFiber.child,!1,l8,e,void 0,void 0))};function l8(e,t){return e.tag===6?!1:(e=_(e))===t||e.contains(t)?(t.blur(),!0):!1}t8.prototype.observeUsing=function(e){this._observers===null&&(this._observers=new Set),this._observers.add(e),f(this._fragmentFiber.child,!1,u8,e,void 0,void 0)};function u8(e,t){return e.tag===6||(e=_(e),t.observe(e)),!1}t8.prototype.unobserveUsing=function(e){var t=this._observers;if(t!==null&&t.has(e)){t.delete(e),f(this._fragmentFiber.child,!1,d8,e,void 0,void 0);for(var n=t=0;n<f8.length;n++){var r=f8[n];r.fragmentInstance===this&&r.observer===e?e.unobserve(r.instance):f8[t++]=r}f8.length=t}};function d8(e,t){return e.tag===6||(e=_(e),t.unobserve(e)),!1}var f8=[],p8=!1;function m8(e,t,n){f8.push({fragmentInstance:e,observer:t,instance:n}),p8||(p8=!0,function(e){fb(function(){fb(function(t){return e(t)})})}(function(){p8=!1;var e=f8;f8=[];for(var t=0;t<e.length;t++){var n=e[t];n.observer.unobserve(n.instance)}}))}t8.prototype.getClientRects=function(){var e=[];return f(this._fragmentFiber.child,!1,h8,e,void 0,void 0),e};function h8(e,t){if(e.tag===6){e=e.stateNode;var n=e.ownerDocument.createRange();n.selectNodeContents(e),t.push.apply(t,n.getClientRects())}else e=_(e),t.push.apply(t,e.getClientRects());return!1}t8.prototype.getRootNode=function(e){var t=p(this._fragmentFiber);return t===null?this:_(t).getRootNode(e)},t8.prototype.compareDocumentPosition=function(e){var t=p(this._fragmentFiber);if(t===null)return Node.DOCUMENT_POSITION_DISCONNECTED;var n=[];f(this._fragmentFiber.child,!1,c8,n,void 0,void 0);var r=_(t);if(n.length===0){if(n=r,m(this._fragmentFiber)){e:{for(t=this._fragmentFiber.return;t!==null;){if(t.tag===4){t=t.stateNode.containerInfo;break e}if(t.tag===3||t.tag===5||t.tag===27)break;t=t.return}t=null}t!=null&&(n=t)}t=this._fragmentFiber;var i=r=n.compareDocumentPosition(e);return n===e?i=Node.DOCUMENT_POSITION_CONTAINS:r&Node.DOCUMENT_POSITION_CONTAINED_BY&&((n=h(t)[1])===null?i=Node.DOCUMENT_POSITION_PRECEDING:(e=_(n).compareDocumentPosition(e),i=e===0||e&Node.DOCUMENT_POSITION_FOLLOWING?Node.DOCUMENT_POSITION_FOLLOWING:Node.DOCUMENT_POSITION_PRECEDING)),i|=Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC}t=_(n[0]),i=_(n[n.length-1]);var a=m(this._fragmentFiber)?t.parentElement:r;if(a==null)return Node.DOCUMENT_POSITION_DISCONNECTED;r=a.compareDocumentPosition(t)&Node.DOCUMENT_POSITION_CONTAINED_BY,a=a.compareDocumentPosition(i)&Node.DOCUMENT_POSITION_CONTAINED_BY;var o=t.compareDocumentPosition(e),s=i.compareDocumentPosition(e),c=o&Node.DOCUMENT_POSITION_CONTAINED_BY||s&Node.DOCUMENT_POSITION_CONTAINED_BY;return s=r&&a&&o&Node.DOCUMENT_POSITION_FOLLOWING&&s&Node.DOCUMENT_POSITION_PRECEDING,(t=r&&t===e||a&&i===e||c||s?Node.DOCUMENT_POSITION_CONTAINED_BY:!r&&t===e||!a&&i===e?Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC:o)&Node.DOCUMENT_POSITION_DISCONNECTED||t&Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC||g8(t,this._fragmentFiber,n[0],n[n.length-1],e)?t:Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC};function g8(e,t,n,r,i){var a=cr(i);if(e&Node.DOCUMENT_POSITION_CONTAINED_BY){if(n=!!a)e:{for(;a!==null;){if(a.tag===7&&(a===t||a.alternate===t)){n=!0;break e}a=a.return}n=!1}return n}if(e&Node.DOCUMENT_POSITION_CONTAINS){if(a===null)return a=i.ownerDocument,i===a||i===a.documentElement||i===a.body;e:{for(a=t,t=p(t);a!==null;){if(!(a.tag!==5&&a.tag!==3&&a.tag!==27||a!==t&&a.alternate!==t)){a=!0;break e}a=a.return}a=!1}return a}return e&Node.DOCUMENT_POSITION_PRECEDING?((t=!!a)&&!(t=a===n)&&((t=C(n,a,S))===null?t=!1:(f(t,!0,b,a,n),a=v,v=null,t=a!==null)),t):e&Node.DOCUMENT_POSITION_FOLLOWING?((t=!!a)&&!(t=a===r)&&((t=C(r,a,S))===null?t=!1:(f(t,!0,x,a,r),a=v,y=v=null,t=a!==null)),t):!1}function _8(e,t){var n=e.ownerDocument.createRange();n.selectNodeContents(e),e=n.getBoundingClientRect(),window.scrollTo(window.scrollX+e.left,t?window.scrollY+e.top:window.scrollY+e.bottom-window.innerHeight)}t8.prototype.scrollIntoView=function(e){if(typeof e==`object`)throw Error(i(566));var t=[];f(this._fragmentFiber.child,!1,c8,t,void 0,void 0);var n=!1!==e;if(t.length===0){var r=h(this._fragmentFiber);if((r=n?r[1]||r[0]||p(this._fragmentFiber):r[0]||r[1])===null)return;if(r.tag===6){e=_(r),_8(e,n);return}if((r=_(r)).nodeType!==9){if(r.nodeType===11){(n=`host`in r?r.host:null)!==null&&n.scrollIntoView(e);return}r.scrollIntoView(e)}}for(r=n?t.length-1:0;r!==(n?-1:t.length);){var a=t[r];a.tag===6?(a=_(a),_8(a,n)):_(a).scrollIntoView(e),r+=n?-1:1}};function v8(e,t){return e=_(e),y8(e,t),!1}function y8(e,t){e.reactFragments??=new Set,e.reactFragments.add(t)}function b8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.addEventListener(i.type,i.attachedListener,i8(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){for(var r=0,i=0;i<f8.length;i++){var a=f8[i];(a.fragmentInstance!==t||a.observer!==n||a.instance!==e)&&(f8[r++]=a)}f8.length=r,n.observe(e)}),y8(e,t))}function x8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.removeEventListener(i.type,i.attachedListener,i8(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){typeof n.rootMargin==`string`?m8(t,n,e):n.unobserve(e)}),e.reactFragments!=null&&e.reactFragments.delete(t))}function S8(e){var t=e.firstChild;for(t&&t.nodeType===10&&(t=t.nextSibling);t;){var n=t;switch(t=t.nextSibling,n.nodeName){case`HTML`:case`HEAD`:case`BODY`:S8(n),sr(n);continue;case`SCRIPT`:case`STYLE`:continue;case`LINK`:if(n.rel.toLowerCase()===`stylesheet`)continue}e.removeChild(n)}}function C8(e,t,n,r){for(;e.nodeType===1;){var i=n;if(e.nodeName.toLowerCase()!==t.toLowerCase()){if(!r&&(e.nodeName!==`INPUT`||e.type!==`hidden`))break}else if(!r){if(t===`input`&&e.type===`hidden`){var a=i.name==null?null:``+i.name;if(i.type===`hidden`&&e.getAttribute(`name`)===a)return e}else return e}else if(!e[ar])switch(t){case`meta`:if(!e.hasAttribute(`itemprop`))break;return e;case`link`:if((a=e.getAttribute(`rel`))===`stylesheet`&&e.hasAttribute(`data-precedence`)||a!==i.rel||e.getAttribute(`href`)!==(i.href==null||i.href===``?null:i.href)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin)||e.getAttribute(`title`)!==(i.title==null?null:i.title))break;return e;case`style`:if(e.hasAttribute(`data-precedence`))break;return e;case`script`:if(((a=e.getAttribute(`src`))!==(i.src==null?null:i.src)||e.getAttribute(`type`)!==(i.type==null?null:i.type)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin))&&a&&e.hasAttribute(`async`)&&!e.hasAttribute(`itemprop`))break;return e;default:return e}if((e=nx(e.nextSibling))===null)break}return null}function w8(e,t,n){if(t===``)return null;for(;e.nodeType!==3;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!n||(e=nx(e.nextSibling))===null)return null;return e}function T8(e,t){for(;e.nodeType!==8;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!t||(e=nx(e.nextSibling))===null)return null;return e}function E8(e){return e.data===`$?`||e.data===`$~`}function ex(e){return e.data===`$!`||e.data===`$?`&&e.ownerDocument.readyState!==`loading`}function tx(e,t){var n=e.ownerDocument;if(e.data===`$~`)e._reactRetry=t;else if(e.data!==`$?`||n.readyState!==`loading`)t();else{var r=function(){t(),n.removeEventListener(`DOMContentLoaded`,r)};n.addEventListener(`DOMContentLoaded`,r),e._reactRetry=r}}function nx(e){for(;e!=null;e=e.nextSibling){var t=e.nodeType;if(t===1||t===3)break;if(t===8){if((t=e.data)===`$`||t===`$!`||t===`$?`||t===`$~`||t===`&`||t===`F!`||t===`F`)break;if(t===`/$`||t===`/&`)return null}}return e}var rx=null;function ix(e){e=e.nextSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`/$`||n===`/&`){if(t===0)return nx(e.nextSibling);t--}else n!==`$`&&n!==`$!`&&n!==`$?`&&n!==`$~`&&n!==`&`||t++}e=e.nextSibling}return null}function ax(e){e=e.previousSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`$`||n===`$!`||n===`$?`||n===`$~`||n===`&`){if(t===0)return e;t--}else n!==`/$`&&n!==`/&`||t++}e=e.previousSibling}return null}function ox(e,t){function n(){r=!0}if(e.ownerDocument.activeElement===e)return!0;var r=!1;try{e.ownerDocument.addEventListener(`focus`,n,!0),(e.focus||HTMLElement.prototype.focus).call(e,t)}finally{e.ownerDocument.removeEventListener(`focus`,n,!0)}return r}function sx(e,t,n){switch(t=rb(n),e){case`html`:if(!(e=t.documentElement))throw Error(i(452));return e;case`head`:if(!(e=t.head))throw Error(i(453));return e;case`body`:if(!(e=t.body))throw Error(i(454));return e;default:throw Error(i(451))}}function cx(e,t,n){for(var r in n){var i=n[r];n.hasOwnProperty(r)&&i!=null&&$(e,t,r,null,w6,i)}n.dangerouslySetInnerHTML!=null&&(e.textContent=``),e.onclick===bi&&(e.onclick=null),sr(e)}function lx(e){for(var t=e.attributes;t.length;)e.removeAttributeNode(t[0]);sr(e)}var ux=new Map,dx=new Set;function fx(e){if(typeof e.getRootNode==`function`){var t=e.getRootNode();if(t.nodeType===9||t.nodeType===11)return t}return e.nodeType===9?e:e.ownerDocument}var px=A.d;A.d={f:function(){var e=px.f(),t=l4();return e||t},r:function(e){var t=lr(e);t!==null&&t.tag===5&&t.type===`form`?tg(t):px.r(e)},D:function(e){px.D(e),hx(`dns-prefetch`,e,null)},C:function(e,t){px.C(e,t),hx(`preconnect`,e,t)},L:function(e,t,n){px.L(e,t,n);var r=mx;if(r&&e&&t){var i=`link[rel="preload"][as="`+ai(t)+`"]`;t===`image`&&n&&n.imageSrcSet?(i+=`[imagesrcset="`+ai(n.imageSrcSet)+`"]`,typeof n.imageSizes==`string`&&(i+=`[imagesizes="`+ai(n.imageSizes)+`"]`)):i+=`[href="`+ai(e)+`"]`;var a=i;switch(t){case`style`:a=_x(e);break;case`script`:a=xx(e)}if(!(ux.has(a)||(e=w({rel:`preload`,href:t===`image`&&n&&n.imageSrcSet?void 0:e,as:t},n),ux.set(a,e),r.querySelector(i)!==null||t===`style`&&r.querySelector(vx(a))||t===`script`&&r.querySelector(Sx(a))))){var o=r.createElement(`link`);C6(o,`link`,e),t===`style`&&(o[or]=!0,o.onload=o.onerror=function(){pr(o)}),fr(o),r.head.appendChild(o)}}},m:function(e,t){px.m(e,t);var n=mx;if(n&&e){var r=t&&typeof t.as==`string`?t.as:`script`,i=`link[rel="modulepreload"][as="`+ai(r)+`"][href="`+ai(e)+`"]`,a=i;switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:a=xx(e)}if(!ux.has(a)&&(e=w({rel:`modulepreload`,href:e},t),ux.set(a,e),n.querySelector(i)===null)){switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:if(n.querySelector(Sx(a)))return}r=n.createElement(`link`),C6(r,`link`,e),fr(r),n.head.appendChild(r)}}},X:function(e,t){px.X(e,t);var n=mx;if(n&&e){var r=dr(n).hoistableScripts,i=xx(e),a=r.get(i);a||((a=n.querySelector(Sx(i)))||(e=w({src:e,async:!0},t),(t=ux.get(i))&&Ex(e,t),a=n.createElement(`script`),fr(a),C6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}},S:function(e,t,n){px.S(e,t,n);var r=mx;if(r&&e){var i=dr(r).hoistableStyles,a=_x(e);t||=`default`;var o=i.get(a);if(!o){var s={loading:0,preload:null};if(o=r.querySelector(vx(a)))s.loading=5;else{e=w({rel:`stylesheet`,href:e,"data-precedence":t},n),(n=ux.get(a))&&Tx(e,n);var c=o=r.createElement(`link`);fr(c),C6(c,`link`,e),c._p=new Promise(function(e,t){c.onload=e,c.onerror=t}),c.addEventListener(`load`,function(){s.loading|=1}),c.addEventListener(`error`,function(){s.loading|=2}),s.loading|=4,wx(o,t,r)}o={type:`stylesheet`,instance:o,count:1,state:s},i.set(a,o)}}},M:function(e,t){px.M(e,t);var n=mx;if(n&&e){var r=dr(n).hoistableScripts,i=xx(e),a=r.get(i);a||((a=n.querySelector(Sx(i)))||(e=w({src:e,async:!0,type:`module`},t),(t=ux.get(i))&&Ex(e,t),a=n.createElement(`script`),fr(a),C6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}}};var mx=typeof document>`u`?null:document;function hx(e,t,n){var r=mx;if(r&&typeof t==`string`&&t){var i=ai(t);i=`link[rel="`+e+`"][href="`+i+`"]`,typeof n==`string`&&(i+=`[crossorigin="`+n+`"]`),dx.has(i)||(dx.add(i),e={rel:e,crossOrigin:n,href:t},r.querySelector(i)===null&&(t=r.createElement(`link`),C6(t,`link`,e),fr(t),r.head.appendChild(t)))}}function gx(e,t,n,r){var a=(a=Ee.current)?fx(a):null;if(!a)throw Error(i(446));switch(e){case`meta`:case`title`:return null;case`style`:return typeof n.precedence==`string`&&typeof n.href==`string`?(n=_x(n.href),t=dr(a).hoistableStyles,(r=t.get(n))||(r={type:`style`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};case`link`:if(n.rel===`stylesheet`&&typeof n.href==`string`&&typeof n.precedence==`string`){e=_x(n.href);var o=dr(a).hoistableStyles,s=o.get(e);if(s||(a=a.ownerDocument||a,s={type:`stylesheet`,instance:null,count:0,state:{loading:0,preload:null}},o.set(e,s),(o=a.querySelector(vx(e)))?o._p||(s.instance=o,s.state.loading=5):((o=ux.get(e))||(o={rel:`preload`,as:`style`,href:n.href,crossOrigin:n.crossOrigin,integrity:n.integrity,media:n.media,hrefLang:n.hrefLang,referrerPolicy:n.referrerPolicy},ux.set(e,o)),bx(a,e,o,s.state))),t&&r===null)throw Error(i(528,``));return s}if(t&&r!==null)throw Error(i(529,``));return null;case`script`:return t=n.async,typeof(n=n.src)==`string`&&t&&typeof t!=`function`&&typeof t!=`symbol`?(n=xx(n),t=dr(a).hoistableScripts,(r=t.get(n))||(r={type:`script`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};default:throw Error(i(444,e))}}function _x(e){return`href="`+ai(e)+`"`}function vx(e){return`link[rel="stylesheet"][`+e+`]`}function yx(e){return w({},e,{"data-precedence":e.precedence,precedence:null})}function bx(e,t,n,r){if(t=e.querySelector(`link[rel="preload"][as="style"][`+t+`]`)){if(!0!==t[or]){r.loading=1;return}}else t=e.createElement(`link`),t[or]=!0,t.onload=t.onerror=pr.bind(null,t),C6(t,`link`,n),fr(t),e.head.appendChild(t);r.preload=t,t.addEventListener(`load`,function(){return r.loading|=1}),t.addEventListener(`error`,function(){return r.loading|=2})}function xx(e){return`[src="`+ai(e)+`"]`}function Sx(e){return`script[async]`+e}function Cx(e,t,n){if(t.count++,t.instance===null)switch(t.type){case`style`:var r=e.querySelector(`style[data-href~="`+ai(n.href)+`"]`);if(r)return t.instance=r,fr(r),r;var a=w({},n,{"data-href":n.href,"data-precedence":n.precedence,href:null,precedence:null});return r=(e.ownerDocument||e).createElement(`style`),fr(r),C6(r,`style`,a),wx(r,n.precedence,e),t.instance=r;case`stylesheet`:a=_x(n.href);var o=e.querySelector(vx(a));if(o)return t.state.loading|=4,t.instance=o,fr(o),o;r=yx(n),(a=ux.get(a))&&Tx(r,a),o=(e.ownerDocument||e).createElement(`link`),fr(o);var s=o;return s._p=new Promise(function(e,t){s.onload=e,s.onerror=t}),C6(o,`link`,r),t.state.loading|=4,wx(o,n.precedence,e),t.instance=o;case`script`:return o=xx(n.src),(a=e.querySelector(Sx(o)))?(t.instance=a,fr(a),a):(r=n,(a=ux.get(o))&&(r=w({},n),Ex(r,a)),e=e.ownerDocument||e,a=e.createElement(`script`),fr(a),C6(a,`link`,r),e.head.appendChild(a),t.instance=a);case`void`:return null;default:throw Error(i(443,t.type))}else t.type===`stylesheet`&&!(t.state.loading&4)&&(r=t.instance,t.state.loading|=4,wx(r,n.precedence,e));return t.instance}function wx(e,t,n){for(var r=n.querySelectorAll(`link[rel="stylesheet"][data-precedence],style[data-precedence]`),i=r.length?r[r.length-1]:null,a=i,o=0;o<r.length;o++){var s=r[o];if(s.dataset.precedence===t)a=s;else if(a!==i)break}a?a.parentNode.insertBefore(e,a.nextSibling):(t=n.nodeType===9?n.head:n).insertBefore(e,t.firstChild)}function Tx(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.title??=t.title}function Ex(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.integrity??=t.integrity}var e5=null;function t5(e,t,n){if(e5===null){var r=new Map,i=e5=new Map;i.set(n,r)}else i=e5,(r=i.get(n))||(r=new Map,i.set(n,r));if(r.has(e))return r;for(r.set(e,null),n=n.getElementsByTagName(e),i=0;i<n.length;i++){var a=n[i];if(!(a[ar]||a[Tn]||e===`link`&&a.getAttribute(`rel`)===`stylesheet`)&&a.namespaceURI!==`http://www.w3.org/2000/svg`){var o=a.getAttribute(t)||``;o=e+o;var s=r.get(o);s?s.push(a):r.set(o,[a])}}return r}function n5(e,t,n){(e=e.ownerDocument||e).head.insertBefore(n,t===`title`?e.querySelector(`head > title`):null)}function r5(e,t,n){if(n===1||t.itemProp!=null)return!1;switch(e){case`meta`:case`title`:return!0;case`style`:if(typeof t.precedence!=`string`||typeof t.href!=`string`||t.href===``)break;return!0;case`link`:if(typeof t.rel!=`string`||typeof t.href!=`string`||t.href===``||t.onLoad||t.onError)break;return t.rel!==`stylesheet`||(e=t.disabled,typeof t.precedence==`string`&&e==null);case`script`:if(t.async&&typeof t.async!=`function`&&typeof t.async!=`symbol`&&!t.onLoad&&!t.onError&&t.src&&typeof t.src==`string`)return!0}return!1}function i5(e,t){return e===`img`&&t.src!=null&&t.src!==``&&t.onLoad==null&&t.loading!==`lazy`}function a5(e){return!(e.type===`stylesheet`&&!(e.state.loading&3))}function o5(e){return(e.width||100)*(e.height||100)*(typeof devicePixelRatio==`number`?devicePixelRatio:1)*.25}function s5(e,t){typeof t.decode==`function`&&(e.imgCount++,t.complete||(e.imgBytes+=o5(t),e.suspenseyImages.push(t)),e=p5.bind(e),t.decode().then(e,e))}function c5(e,t,n,r){if(n.type===`stylesheet`&&(typeof r.media!=`string`||!1!==matchMedia(r.media).matches)&&!(n.state.loading&4)){if(n.instance===null){var i=_x(r.href),a=t.querySelector(vx(i));if(a){typeof(t=a._p)==`object`&&t&&typeof t.then==`function`&&(e.count++,e=f5.bind(e),t.then(e,e)),n.state.loading|=4,n.instance=a,fr(a);return}a=t.ownerDocument||t,r=yx(r),(i=ux.get(i))&&Tx(r,i),a=a.createElement(`link`),fr(a);var o=a;o._p=new Promise(function(e,t){o.onload=e,o.onerror=t}),C6(a,`link`,r),n.instance=a}e.stylesheets===null&&(e.stylesheets=new Map),e.stylesheets.set(n,t),(t=n.state.preload)&&!(n.state.loading&3)&&(e.count++,n=f5.bind(e),t.addEventListener(`load`,n),t.addEventListener(`error`,n))}}var l5=0;function u5(e,t){return e.stylesheets&&e.count===0&&h5(e,e.stylesheets),0<e.count||0<e.imgCount?function(n){var r=setTimeout(function(){if(e.stylesheets&&h5(e,e.stylesheets),e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}},6e4+t);0<e.imgBytes&&l5===0&&(l5=62500*eb());var i=setTimeout(function(){if(e.waitingForImages=!1,e.count===0&&(e.stylesheets&&h5(e,e.stylesheets),e.unsuspend)){var t=e.unsuspend;e.unsuspend=null,t()}},(e.imgBytes>l5?50:800)+t);return e.unsuspend=n,function(){e.unsuspend=null,clearTimeout(r),clearTimeout(i)}}:null}function d5(e){if(e.count===0&&(e.imgCount===0||!e.waitingForImages)){if(e.stylesheets)h5(e,e.stylesheets);else if(e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}}}function f5(){this.count--,d5(this)}function p5(){this.imgCount--,d5(this)}var m5=null;function h5(e,t){e.stylesheets=null,e.unsuspend!==null&&(e.count++,m5=new Map,t.forEach(g5,e),m5=null,f5.call(e))}function g5(e,t){if(!(t.state.loading&4)){var n=m5.get(e);if(n)var r=n.get(null);else{n=new Map,m5.set(e,n);for(var i=e.querySelectorAll(`link[data-precedence],style[data-precedence]`),a=0;a<i.length;a++){var o=i[a];(o.nodeName===`LINK`||o.getAttribute(`media`)!==`not all`)&&(n.set(o.dataset.precedence,o),r=o)}r&&n.set(null,r)}i=t.instance,o=i.getAttribute(`data-precedence`),(a=n.get(o)||r)===r&&n.set(null,i),n.set(o,i),this.count++,r=f5.bind(this),i.addEventListener(`load`,r),i.addEventListener(`error`,r),a?a.parentNode.insertBefore(i,a.nextSibling):(e=e.nodeType===9?e.head:e).insertBefore(i,e.firstChild),t.state.loading|=4}}var _5={$$typeof:ie,Provider:null,Consumer:null,_currentValue:ye,_currentValue2:ye,_threadCount:0};function v5(e,t,n,r,i,a,o,s,c){this.tag=1,this.containerInfo=e,this.pingCache=this.current=this.pendingChildren=null,this.timeoutHandle=-1,this.callbackNode=this.next=this.pendingContext=this.context=this.cancelPendingCommit=null,this.callbackPriority=0,this.expirationTimes=hn(-1),this.entangledLanes=this.shellSuspendCounter=this.errorRecoveryDisabledLanes=this.expiredLanes=this.warmLanes=this.pingedLanes=this.suspendedLanes=this.pendingLanes=0,this.entanglements=hn(0),this.hiddenUpdates=hn(null),this.identifierPrefix=r,this.onUncaughtError=i,this.onCaughtError=a,this.onRecoverableError=o,this.pooledCache=null,this.pooledCacheLanes=0,this.formState=c,this.transitionTypes=null,this.incompleteTransitions=new Map}function y5(e,t,n,r,i,a,o,s,c,l,u,d){return e=new v5(e,t,n,o,c,l,u,d,s),t=1,!0===a&&(t|=24),a=sl(3,null,null,t),e.current=a,a.stateNode=e,t=od(),t.refCount++,e.pooledCache=t,t.refCount++,a.memoizedState={element:r,isDehydrated:n,cache:t},mf(a),e}function b5(e,t,n,r,i,a){i=function(e){return e?e=al:al}(i),r.context===null?r.context=i:r.pendingContext=i,r=gf(t),r.payload={element:n},(a=a===void 0?null:a)!==null&&(r.callback=a),(n=_f(e,r,t))!==null&&(i4(n,e,t),vf(n,e,t))}function x5(e,t){if((e=e.memoizedState)!==null&&e.dehydrated!==null){var n=e.retryLane;e.retryLane=n!==0&&n<t?n:t}}function S5(e,t){x5(e,t),(e=e.alternate)&&x5(e,t)}function C5(e){if(e.tag===13||e.tag===31){var t=nl(e,67108864);t!==null&&i4(t,e,67108864),S5(e,67108864)}}function w5(e){if(e.tag===13||e.tag===31){var t=t4();t=xn(t);var n=nl(e,t);n!==null&&i4(n,e,t),S5(e,t)}}var T5=!0;function E5(e,t,n,r){var i=k.T;k.T=null;var a=A.p;try{A.p=2,t7(e,t,n,r)}finally{A.p=a,k.T=i}}function e7(e,t,n,r){var i=k.T;k.T=null;var a=A.p;try{A.p=8,t7(e,t,n,r)}finally{A.p=a,k.T=i}}function t7(e,t,n,r){if(T5){var i=n7(r);if(i===null)p6(e,t,r,r7,n),m7(e,r);else if(g7(i,e,t,n,r))r.stopPropagation();else if(m7(e,r),t&4&&-1<p7.indexOf(e)){for(;i!==null;){var a=lr(i);if(a!==null)switch(a.tag){case 3:if((a=a.stateNode).current.memoizedState.isDehydrated){var o=ln(a.pendingLanes);if(o!==0){var s=a;for(s.pendingLanes|=2,s.entangledLanes|=2;o;){var c=1<<31-nn(o);s.entanglements[1]|=c,o&=~c}x3(a),!(G&6)&&(m2=_t()+500,S3(0,!1))}}break;case 31:case 13:(s=nl(a,2))!==null&&i4(s,a,2),l4(),S5(a,2)}if((a=n7(r))===null&&p6(e,t,r,r7,n),a===i)break;i=a}i!==null&&r.stopPropagation()}else p6(e,t,r,null,n)}}function n7(e){return e=Si(e),i7(e)}var r7=null;function i7(e){if(r7=null,(e=cr(e))!==null){var t=a(e);if(t===null)e=null;else{var n=t.tag;if(n===13){if((e=o(t))!==null)return e;e=null}else if(n===31){if((e=s(t))!==null)return e;e=null}else if(n===3){if(t.stateNode.current.memoizedState.isDehydrated)return t.tag===3?t.stateNode.containerInfo:null;e=null}else t!==e&&(e=null)}}return r7=e,null}function a7(e){switch(e){case`beforetoggle`:case`cancel`:case`click`:case`close`:case`contextmenu`:case`copy`:case`cut`:case`auxclick`:case`dblclick`:case`dragend`:case`dragstart`:case`drop`:case`focusin`:case`focusout`:case`input`:case`invalid`:case`keydown`:case`keypress`:case`keyup`:case`mousedown`:case`mouseup`:case`paste`:case`pause`:case`play`:case`pointercancel`:case`pointerdown`:case`pointerup`:case`ratechange`:case`reset`:case`seeked`:case`submit`:case`toggle`:case`touchcancel`:case`touchend`:case`touchstart`:case`volumechange`:case`change`:case`selectionchange`:case`textInput`:case`compositionstart`:case`compositionend`:case`compositionupdate`:case`beforeblur`:case`afterblur`:case`beforeinput`:case`blur`:case`fullscreenchange`:case`fullscreenerror`:case`focus`:case`hashchange`:case`popstate`:case`select`:case`selectstart`:return 2;case`drag`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`mousemove`:case`mouseout`:case`mouseover`:case`pointermove`:case`pointerout`:case`pointerover`:case`resize`:case`scroll`:case`touchmove`:case`wheel`:case`mouseenter`:case`mouseleave`:case`pointerenter`:case`pointerleave`:return 8;case`message`:switch(vt()){case yt:return 2;case bt:return 8;case xt:case St:return 32;case Ct:return 268435456;default:return 32}default:return 32}}var o7=!1,s7=null,c7=null,l7=null,u7=new Map,d7=new Map,f7=[],p7=`mousedown mouseup touchcancel touchend touchstart auxclick dblclick pointercancel pointerdown pointerup dragend dragstart drop compositionend compositionstart keydown keypress keyup input textInput copy cut paste click change contextmenu reset`.split(` `);function m7(e,t){switch(e){case`focusin`:case`focusout`:s7=null;break;case`dragenter`:case`dragleave`:c7=null;break;case`mouseover`:case`mouseout`:l7=null;break;case`pointerover`:case`pointerout`:u7.delete(t.pointerId);break;case`gotpointercapture`:case`lostpointercapture`:d7.delete(t.pointerId)}}function h7(e,t,n,r,i,a){return e===null||e.nativeEvent!==a?(e={blockedOn:t,domEventName:n,eventSystemFlags:r,nativeEvent:a,targetContainers:[i]},t!==null&&(t=lr(t))!==null&&C5(t),e):(e.eventSystemFlags|=r,t=e.targetContainers,i!==null&&t.indexOf(i)===-1&&t.push(i),e)}function g7(e,t,n,r,i){switch(t){case`focusin`:return s7=h7(s7,e,t,n,r,i),!0;case`dragenter`:return c7=h7(c7,e,t,n,r,i),!0;case`mouseover`:return l7=h7(l7,e,t,n,r,i),!0;case`pointerover`:var a=i.pointerId;return u7.set(a,h7(u7.get(a)||null,e,t,n,r,i)),!0;case`gotpointercapture`:return a=i.pointerId,d7.set(a,h7(d7.get(a)||null,e,t,n,r,i)),!0}return!1}function _7(e){var t=cr(e.target);if(t!==null){var n=a(t);if(n!==null){if((t=n.tag)===13){if((t=o(n))!==null){e.blockedOn=t,Cn(e.priority,function(){w5(n)});return}}else if(t===31){if((t=s(n))!==null){e.blockedOn=t,Cn(e.priority,function(){w5(n)});return}}else if(t===3&&n.stateNode.current.memoizedState.isDehydrated){e.blockedOn=n.tag===3?n.stateNode.containerInfo:null;return}}}e.blockedOn=null}function v7(e){if(e.blockedOn!==null)return!1;for(var t=e.targetContainers;0<t.length;){var n=n7(e.nativeEvent);if(n===null){n=e.nativeEvent;var r=new n.constructor(n.type,n);xi=r,n.target.dispatchEvent(r),xi=null}else return(t=lr(n))!==null&&C5(t),e.blockedOn=n,!1;t.shift()}return!0}function y7(e,t,n){v7(e)&&n.delete(t)}function b7(){o7=!1,s7!==null&&v7(s7)&&(s7=null),c7!==null&&v7(c7)&&(c7=null),l7!==null&&v7(l7)&&(l7=null),u7.forEach(y7),d7.forEach(y7)}function x7(e,n){e.blockedOn===n&&(e.blockedOn=null,o7||(o7=!0,t.unstable_scheduleCallback(t.unstable_NormalPriority,b7)))}var S7=null;function C7(e){S7!==e&&(S7=e,t.unstable_scheduleCallback(t.unstable_NormalPriority,function(){S7===e&&(S7=null);for(var t=0;t<e.length;t+=3){var n=e[t],r=e[t+1],i=e[t+2];if(typeof r!=`function`){if(i7(r||n)===null)continue;break}var a=lr(n);a!==null&&(e.splice(t,3),t-=3,Eh(a,{pending:!0,data:i,method:n.method,action:r},r,i))}}))}function w7(e){function t(t){return x7(t,e)}s7!==null&&x7(s7,e),c7!==null&&x7(c7,e),l7!==null&&x7(l7,e),u7.forEach(t),d7.forEach(t);for(var n=0;n<f7.length;n++){var r=f7[n];r.blockedOn===e&&(r.blockedOn=null)}for(;0<f7.length&&(n=f7[0]).blockedOn===null;)_7(n),n.blockedOn===null&&f7.shift();if((n=(e.ownerDocument||e).$$reactFormReplay)!=null)for(r=0;r<n.length;r+=3){var i=n[r],a=n[r+1],o=i[En]||null;if(typeof a==`function`)o||C7(n);else if(o){var s=null;if(a&&a.hasAttribute(`formAction`)){if(i=a,o=a[En]||null)s=o.formAction;else if(i7(i)!==null)continue}else s=o.action;typeof s==`function`?n[r+1]=s:(n.splice(r,3),r-=3),C7(n)}}}function T7(){function e(e){e.canIntercept&&e.info===`react-transition`&&e.intercept({handler:function(){return new Promise(function(e){return i=e})},focusReset:`manual`,scroll:`manual`})}function t(){i!==null&&(i(),i=null),r||setTimeout(n,20)}function n(){if(!r&&!navigation.transition){var e=navigation.currentEntry;e&&e.url!=null&&navigation.navigate(e.url,{state:e.getState(),info:`react-transition`,history:`replace`})}}if(typeof navigation==`object`){var r=!1,i=null;return navigation.addEventListener(`navigate`,e),navigation.addEventListener(`navigatesuccess`,t),navigation.addEventListener(`navigateerror`,t),setTimeout(n,100),function(){r=!0,navigation.removeEventListener(`navigate`,e),navigation.removeEventListener(`navigatesuccess`,t),navigation.removeEventListener(`navigateerror`,t),i!==null&&(i(),i=null)}}}function E7(e){this._internalRoot=e}e9.prototype.render=E7.prototype.render=function(e){var t=this._internalRoot;if(t===null)throw Error(i(409));b5(t.current,t4(),e,t,null,null)},e9.prototype.unmount=E7.prototype.unmount=function(){var e=this._internalRoot;if(e!==null){this._internalRoot=null;var t=e.containerInfo;b5(e.current,2,null,e,null,null),l4(),t[er]=null}};function e9(e){this._internalRoot=e}e9.prototype.unstable_scheduleHydration=function(e){if(e){var t=Sn();e={blockedOn:null,target:e,priority:t};for(var n=0;n<f7.length&&t!==0&&t<f7[n].priority;n++);f7.splice(n,0,e),n===0&&_7(e)}};var t9=n.version;if(t9!==`19.3.1`)throw Error(i(527,t9,`19.3.1`));A.findDOMNode=function(e){var t=e._reactInternals;if(t===void 0)throw typeof e.render==`function`?Error(i(188)):(e=Object.keys(e).join(`,`),Error(i(268,e)));return e=l(t),e=e===null?null:u(e),e=e===null?null:e.stateNode};var n9={bundleType:0,version:`19.3.1`,rendererPackageName:`react-dom`,currentDispatcherRef:k,reconcilerVersion:`19.3.1`};if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`){var r9=__REACT_DEVTOOLS_GLOBAL_HOOK__;if(!r9.isDisabled&&r9.supportsFiber)try{Et=r9.inject(n9),en=r9}catch{}}e.createRoot=function(e,t){if(!e||e.nodeType!==1&&e.nodeType!==9&&e.nodeType!==11)throw Error(i(299));var n=!1,r=``,a=Sg,o=Cg,s=wg;return t!=null&&(!0===t.unstable_strictMode&&(n=!0),t.identifierPrefix!==void 0&&(r=t.identifierPrefix),t.onUncaughtError!==void 0&&(a=t.onUncaughtError),t.onCaughtError!==void 0&&(o=t.onCaughtError),t.onRecoverableError!==void 0&&(s=t.onRecoverableError)),t=y5(e,1,!1,null,null,n,r,null,a,o,s,T7),e[er]=t.current,d6(e),new E7(t)}})),oo=o(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=ao()}))(),so={search:[`Search tables, columns, pages, jobs …`,`テーブル・カラム・ページ・ジョブを検索…`,`搜索表、字段、页面、作业……`],searchHint:[`Filters: type:dashboard, owner:team, tag:pii, region:eu`,`絞り込み: type:dashboard、owner:team、tag:pii、region:eu`,`筛选：type:dashboard、owner:team、tag:pii、region:eu`],noResults:[`No results for “{0}”.`,`「{0}」は見つかりません。`,`没有名为“{0}”的内容。`],copyOf:[`Static site generated {0}`,`{0} 時点の静的コピー`,`{0} 的静态副本`],needsServer:[`Impact analysis, computation steps, runs and reports need a server: headwater scan DIRECTORY`,`影響範囲、計算の手順、実行履歴、レポートにはサーバーが必要です: headwater scan DIRECTORY`,`影响分析、计算步骤、运行记录和报告需要服务器：headwater scan DIRECTORY`],missingFile:[`The file {0} is missing. Reload the page, or copy the whole directory.`,`ファイル {0} がありません。ページを再読み込みするか、フォルダー全体をコピーしてください。`,`缺少文件 {0}。请刷新页面，或复制整个文件夹。`],timesIn:[`Times are in {0}.`,`時刻は {0} です。`,`时间均为 {0}。`],setIn:[`The deadline is set in {0}.`,`期限は {0} で設定されています。`,`截止时间按 {0} 设定。`],declaredLine:[`Dash-dotted: declared manually`,`一点鎖線: 人が宣言したフロー`,`点划线：人工声明的数据流`],keys:[`Keyboard shortcuts`,`キー操作`,`快捷键`],keySearch:[`Search`,`検索`,`搜索`],keyResults:[`Show all search results`,`すべての検索結果`,`全部搜索结果`],keyMove:[`Go to a link, a card or a column, and open it`,`リンク・カード・カラムへ移動して開く`,`移到链接、卡片或字段并打开`],keyTree:[`Move in the tree, or from card to card`,`ツリー内やカード間を移動`,`在树中或卡片之间移动`],keyClear:[`Close, or clear the selection`,`閉じる、または選択を解除`,`关闭或取消选择`],dependents:[`{0} data {store|stores} downstream:`,`下流のデータ {0} 件:`,`下游数据 {0} 项：`],manyDependents:[`At least {0} data {store|stores} downstream:`,`下流のデータ {0} 件以上:`,`下游数据至少 {0} 项：`],nearNames:[`No matches. Did you mean:`,`一致するものはありません。もしかして`,`没有匹配项。您要找的是不是`],indexing:[`The search index is still being built, so results may be incomplete.`,`単語の索引を作成中です。結果が欠けている可能性があります。`,`正在建立词语索引，结果可能不完整。`],recent:[`Recently viewed`,`最近表示した項目`,`最近查看`],moreResults:[`Show all results (Shift+Enter)`,`ほかにもあります。すべて表示（Shift+Enter）`,`还有更多。显示全部（Shift+Enter）`],platformMap:[`Platform overview`,`プラットフォーム`,`平台`],platformHint:[`Hover over a group to see its edges, or click to expand it.`,`グループを指すとフローを表示し、クリックすると開きます。`,`指向分组可查看其数据流，点击可展开。`],by:[`Group by`,`グループ`,`分组`],REGION:[`region`,`リージョン`,`区域`],PLATFORM:[`system`,`システム`,`系统`],NAMESPACE:[`server`,`サーバー`,`服务器`],DATABASE:[`database`,`データベース`,`数据库`],SCHEMA:[`schema`,`スキーマ`,`模式`],regions:[`Regions`,`リージョン`,`区域`],recentChanges:[`Recent changes`,`最近の変更`,`最近变更`],noChanges:[`Nothing has changed yet.`,`変更はまだありません。`,`尚无变更。`],meaningfulChanges:[`Cosmetic changes and repeated reports are left out.`,`表面的な変更と重複した報告は省略しています。`,`已省略格式变更和重复上报。`],unsiftedChanges:[`Some of these may be cosmetic changes or repeated reports.`,`表面的な変更や重複した報告が含まれる可能性があります。`,`其中可能有格式变更或重复上报。`],everyChange:[`The latest change of each job and table, even if cosmetic.`,`各ジョブ・テーブルの最新の変更です（表面的なものを含む）。`,`每个作业和表的最新变更（含格式变更）。`],cosmeticChange:[`cosmetic, or only reported again`,`表面的な変更、または再報告のみ`,`仅格式变更或重复上报`],showEveryChange:[`Show all`,`すべて表示`,`显示全部`],showChange:[`Show the change`,`変更内容を表示`,`查看变更`],today:[`Today`,`今日`,`今天`],ADDED:[`new`,`新規`,`新增`],MODIFIED:[`changed`,`変更`,`变更`],DELETED:[`deleted`,`削除`,`删除`],up:[`Upstream`,`上流`,`上游`],down:[`Downstream`,`下流`,`下游`],oneMore:[`Show one more hop`,`もう1ホップ`,`再展开一级`],oneLess:[`Show one less hop`,`1ホップ戻す`,`收起一级`],all:[`All`,`すべて`,`全部`],more:[`{0} more`,`あと{0}件`,`另有 {0} 个`],moreGroups:[`{0} more {group|groups}`,`ほか{0}グループ`,`另有 {0} 个分组`],columns:[`Columns`,`カラム`,`字段`],moreColumns:[`{0} more {column|columns}`,`ほか{0}カラム`,`另有 {0} 个字段`],producers:[`Written by`,`書き込むジョブ`,`写入作业`],consumers:[`Read by`,`読み取るジョブ`,`读取作业`],reads:[`Reads`,`読み取り`,`读取`],writes:[`Writes`,`書き込み`,`写入`],owner:[`Owner`,`所有者`,`负责人`],noOwner:[`No owner`,`所有者なし`,`无负责人`],ownerOfJob:[`(owns the job that writes it)`,`（書き込むジョブの所有者）`,`（写入作业的负责人）`],tags:[`Tags`,`タグ`,`标签`],changed:[`Last change seen`,`最後に確認した変更`,`最近发现变更`],lastRun:[`Last run`,`最終実行`,`最近运行`],aliases:[`Also known as`,`別名`,`别名`],partitions:[`Latest partitions`,`最新のパーティション`,`最新分区`],namespace:[`Namespace`,`ネームスペース`,`命名空间`],kind:[`Kind`,`種類`,`类型`],name:[`Name`,`名前`,`名称`],distance:[`Hops`,`ホップ数`,`级数`],sql:[`SQL`,`SQL`,`SQL`],sqlChanged:[`What changed in the SQL`,`SQLの変更点`,`SQL 的变更`],operators:[`Operators`,`演算子`,`算子`],sqlOfColumn:[`SQL for this column`,`このカラムを作るSQL`,`生成该字段的 SQL`],assumes:[`This shortened SQL assumes: {0}`,`この短縮 SQL の前提: {0}`,`此精简 SQL 的前提：{0}`],expression:[`Computed by`,`計算式`,`计算方式`],showLineage:[`Show its lineage`,`この項目のリネージ`,`查看其血缘`],close:[`Close`,`閉じる`,`关闭`],back:[`Back`,`戻る`,`返回`],showPath:[`Show only the path to {0}`,`これと{0}の間の経路だけ`,`仅显示它与 {0} 之间的路径`],wholePicture:[`Show the full graph`,`全体の図を表示`,`显示完整视图`],onlyPath:[`Only the path is shown.`,`経路のみ表示中。`,`仅显示一条路径。`],noPath:[`No known lineage connects these two nodes.`,`両者の間にデータの流れはありません。`,`两者之间没有数据流。`],savePng:[`Save as PNG`,`PNGで保存`,`保存为 PNG`],pin:[`Pin`,`ピン留め`,`固定`],unpin:[`Unpin`,`ピン留めを外す`,`取消固定`],pinned:[`Pinned`,`ピン留め中`,`已固定`],pinHint:[`Keep this node in the lineage graph as you explore`,`別の項目に移っても図に残します`,`切换到其他节点时仍保留在图中`],hide:[`Hide`,`非表示`,`隐藏`],hiddenCards:[`{0} hidden. Show`,`{0}件を非表示中。表示する`,`已隐藏 {0} 个。显示`],openGroups:[`{0} {group|groups} expanded. Collapse`,`{0}グループを展開中。閉じる`,`已展开 {0} 个分组。收起`],direct:[`Values only`,`値の流れのみ`,`仅取值依赖`],directHint:[`Follow only values, and ignore filters, joins and sorting`,`フィルター・結合・並べ替えを除き、値の流れだけを表示`,`只看取值来源，不含过滤、关联和排序`],impact:[`Impact`,`影響範囲`,`影响范围`],whatIf:[`What if`,`変更の種類`,`变更类型`],changeData:[`its data changes`,`データが変わる`,`数据变化`],changeDrop:[`it is dropped`,`削除する`,`删除`],changeRename:[`it is renamed`,`名前を変える`,`重命名`],changeRetype:[`its type changes`,`型を変える`,`修改类型`],rows:[`Only in rows with`,`対象の行`,`仅限以下行`],newType:[`New type`,`新しい型`,`新类型`],invalidScope:[`Write conditions as column=value,value or column=from..to, separated by semicolons.`,`条件は column=value,value または column=from..to の形で、; で区切って入力してください。`,`条件请写成 column=value,value 或 column=from..to，并用 ; 分隔。`],nothingAffected:[`No known table, job or test is affected.`,`既知のテーブル・ジョブ・テストへの影響はありません。`,`没有已知的表、作业或测试受到影响。`],because:[`Reason`,`理由`,`原因`],inDoubt:[`In doubt: {0}`,`不確実: {0}`,`存疑：{0}`],excluded:[`Edges that do not read these rows`,`対象の行を読まない流れ`,`不读取这些行的数据流`],backfill:[`Plan a backfill`,`再実行が必要なジョブ`,`需要重跑的作业`],firstDay:[`First changed day`,`変更の開始日`,`变更起始日`],lastDay:[`Last changed day`,`変更の終了日`,`变更结束日`],nothingToRun:[`No jobs need to be rerun.`,`再実行が必要なジョブはありません。`,`没有需要重跑的作业。`],wave:[`Wave`,`順序`,`批次`],runDates:[`Dates`,`実行日`,`运行日期`],once:[`once`,`1 回`,`一次`],allDays:[`all days`,`すべての日`,`所有日期`],dayByDay:[`{0}, day by day`,`{0}（1 日ずつ順に）`,`{0}（逐日）`],unknownWindow:[`Unknown window: {0}`,`参照期間が不明: {0}`,`时间窗口未知：{0}`],sources:[`Where it comes from`,`由来`,`数据来源`],picture:[`Lineage`,`リネージ`,`血缘`],download:[`Download CSV`,`CSVをダウンロード`,`下载 CSV`],copied:[`Copied`,`コピーしました`,`已复制`],copyByHand:[`Copy this text:`,`このテキストをコピーしてください:`,`请复制以下文本：`],copyLink:[`Copy link`,`リンクをコピー`,`复制链接`],copyCommand:[`Copy as command`,`コマンドとしてコピー`,`复制为命令`],copyQuery:[`Copy as GraphQL`,`GraphQLとしてコピー`,`复制为 GraphQL`],saveImage:[`Save as SVG`,`SVGで保存`,`保存为 SVG`],share:[`Share`,`共有`,`分享`],now:[`Now`,`現在`,`现在`],asOf:[`As of`,`時点`,`时间点`],compare:[`Compare with now`,`現在と比較`,`与现在比较`],added:[`New since then`,`その後に追加`,`此后新增`],gone:[`Removed since then`,`その後に削除`,`此后消失`],differs:[`Changed since then`,`その後に変更`,`此后变更`],uncertainDifference:[`Lineage that is missing from either answer may wrongly appear as new or removed.`,`一方の時点で欠けている項目は、追加または削除として表示されます。`,`任一时间点缺失的内容会显示为新增或消失。`],failed:[`Some data could not be loaded: {0} — Try again`,`一部を読み込めませんでした: {0} — 再試行`,`部分内容加载失败：{0} — 重试`],stale:[`This may be out of date: {0} — Try again`,`最新ではない可能性があります: {0} — 再試行`,`内容可能已过期：{0} — 重试`],outage:[`Region {0} is not responding.`,`リージョン {0} が応答していません。`,`区域 {0} 无响应。`],outageEffect:[`Lists, counts and alarms may lack its tables and jobs.`,`一覧・件数・警告に、そのテーブルやジョブが含まれていない可能性があります。`,`列表、计数和告警中可能缺少它的表和作业。`],partial:[`Partial: region {0} is missing`,`一部のみ: リージョン {0} が欠けています`,`不完整：缺少区域 {0}`],unknownInOutage:[`Unknown while region {0} is not responding. The other regions have none.`,`リージョン {0} が応答しないため不明です。他のリージョンにはありません。`,`区域 {0} 无响应，暂时未知。其他区域中没有。`],silentLane:[`{0} (down)`,`{0}（停止）`,`{0}（中断）`],atLeast:[`At least: {0}`,`少なくとも: {0}`,`至少：{0}`],deadlinesUnchecked:[`Not every deadline could be checked.`,`確認できなかった期限があります。`,`未能检查全部截止时间。`],otherAlarms:[`{0} other {deadline needs|deadlines need} attention.`,`ほかに注意が必要な期限が {0} 件あります。`,`另有 {0} 个截止时间需要关注。`],truncated:[`The result was truncated ({0}).`,`表示しきれない項目があります（{0}）。`,`内容过多，未能全部显示（{0}）。`],summedUp:[`There are too many nodes to draw, so the rest are grouped. Use search to find them.`,`多すぎるため、残りはまとめて表示しています。検索ではすべて見つかります。`,`数量过多，其余已合并显示。可通过搜索找到全部。`],pathGoesOn:[`The lineage continues. Show all`,`経路には続きがあります。すべて表示`,`路径尚未显示完。显示全部`],hopsOf:[`{0} of {1}`,`{0} / {1}`,`{0} / {1}`],copies:[`{0} {copy|copies} collapsed`,`コピー{0}件を省略`,`已折叠 {0} 个副本`],unfold:[`Show these unchanged copies:`,`これらの単純コピーを表示:`,`显示这些原样副本：`],foldedCopies:[`Double lines skip {0} unchanged {copy|copies}. Show`,`二重線は単純コピー{0}件を経由します。表示する`,`双线经过 {0} 个原样副本。显示`],omittedLines:[`{0} {edge|edges} between neighbors hidden. Show`,`隣接する項目どうしの流れ{0}件を省略。表示する`,`已省略相邻节点之间的 {0} 条数据流。显示`],foldAgain:[`Collapse the copies`,`コピーを再び省略する`,`重新折叠副本`],outside:[`Scroll to the cards outside the window`,`画面外のカードへスクロール`,`滚动到窗口外的卡片`],web:[`Web`,`ウェブ`,`Web`],services:[`Services`,`サービス`,`服务`],files:[`Files`,`ファイル`,`文件`],paneWidth:[`Details panel width`,`詳細の幅`,`详情栏宽度`],treeWidth:[`Tree width`,`ツリーの幅`,`目录树宽度`],howComputed:[`How is it computed?`,`どう計算されている？`,`它是如何计算的？`],stepsHint:[`{0} {step|steps}, from this column back to its origins.`,`カラムからソースまでさかのぼる{0}ステップです。`,`从该字段追溯到源头，共 {0} 步。`],stepNumber:[`step {0}`,`ステップ{0}`,`第 {0} 步`],isSource:[`has no known upstream lineage.`,`ソースです。ここへの流れは確認されていません。`,`源头：没有已知的数据流入。`],noInputShown:[`No input was found, but the answer is incomplete.`,`入力は見つかりませんが、結果は不完全です。`,`未找到输入，但结果不完整。`],copiedFrom:[`is copied from`,`のコピー元:`,`复制自`],madeFrom:[`from`,`入力:`,`来自`],coarseFrom:[`Only table-level lineage is known, from`,`テーブル単位でのみ判明。入力:`,`仅知表级依赖，来自`],noExpression:[`is computed by an unknown expression ({0}) from`,`は式が不明です（{0}）。入力:`,`的计算式未知（{0}），来自`],noColumnInput:[`is written by a job, but has no known upstream columns. It may hold a row count, a constant or external data, or the job could not be analyzed.`,`のテーブルはジョブが書き込みますが、他のカラムの値の流入は確認されていません。行数・定数・外部からのデータであるか、ジョブを解析できなかった可能性があります。`,`所在的表由作业写入，但没有已知的其他字段的值流入。它可能是行数、常量或外部数据，也可能是作业未能解析。`],readsNoColumn:[`is computed without the values of any known column.`,`は既知のカラムの値を使わずに計算されます。`,`的计算不使用任何已知字段的值。`],inSubquery:[`is computed in a subquery or UNION branch (see the SQL) from`,`はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。入力:`,`在子查询或 UNION 的分支中计算（见 SQL），来自`],partlyInSubquery:[`Some of its values are computed in a subquery or UNION branch (see the SQL).`,`一部の値はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。`,`另有部分值在子查询或 UNION 的分支中计算（见 SQL）。`],partlyNoExpression:[`Some of its values are computed by an unknown expression.`,`一部の値は式が不明です。`,`另有部分值的计算式未知。`],innerFormulas:[`Within the SQL:`,`SQL内の式:`,`SQL 中的表达式：`],keepsRows:[`The table keeps its existing rows.`,`テーブルの既存の行は引き継がれます。`,`表中已有的行会被保留。`],severalQueries:[`The SQL has several queries. Each block below is from one of them:`,`SQLには複数のクエリがあります。以下の各ブロックはそのうちの1つのものです:`,`SQL 包含多个查询，以下每一组来自其中一个查询：`],allInputs:[`All inputs, including join keys and filter columns`,`すべての入力（結合キーとフィルターを含む）`,`全部输入（含关联键和过滤字段）`],chooseColumn:[`How is a column computed?`,`カラムの計算方法を見る:`,`查看字段的计算方式：`],wayOf:[`Path of {0}`,`{0} の通り道`,`{0} 经过的算子`],wayOfTables:[`Path of the tables that {0} comes from`,`{0} の元になるテーブルの通り道`,`{0} 的来源表经过的算子`],drawnAbove:[`(its inputs are drawn above)`,`（入力は上に表示）`,`（其输入见上方）`],unimportant:[`{0} hidden by Headwater catalog filters`,`カタログのフィルターで{0}件を非表示`,`目录的过滤规则隐藏了 {0} 个`],unimportantShown:[`Apply Headwater catalog filters`,`カタログのフィルターを適用する`,`应用目录的过滤规则`],hiddenBy:[`Hidden in the lineage of other nodes: {0} ({1})`,`ほかのリネージでは非表示: {0}（{1}）`,`在其他血缘中隐藏：{0}（{1}）`],sourceList:[`Sources`,`ソース`,`数据源`],sourcesFailing:[`{0} {source is|sources are} failing`,`{0} 件のソースでエラー`,`{0} 个数据源出错`],sourceItems:[`{0} {job or table|jobs and tables}`,`ジョブとテーブル {0} 件`,`{0} 个作业和表`],sourceSent:[`sent by a client`,`クライアントから送信`,`由客户端发送`],lastSuccess:[`Last success: {0}`,`最終成功: {0}`,`上次成功：{0}`],neverRead:[`Not fully read yet.`,`まだ完全には読み込まれていません。`,`尚未完整读取。`],sourceFailed:[`Failed on {0}: {1}`,`{0} に失敗: {1}`,`{0} 失败：{1}`],problems:[`{0} {problem|problems}`,`問題 {0} 件`,`{0} 个问题`],moreProblems:[`and {0} more`,`ほか {0} 件`,`另有 {0} 个`],task:[`Job`,`ジョブ`,`作业`],file:[`File`,`ファイル`,`文件`],schedule:[`Schedule`,`スケジュール`,`调度`],deadline:[`Deadline`,`期限`,`截止时间`],priority:[`Priority`,`優先度`,`优先级`],version:[`Version`,`バージョン`,`版本`],doubt:[`Not certain: {0}`,`不確実: {0}`,`不确定：{0}`],doubtCauses:[`Not certain: {0} causes`,`不確実です（原因は {0} 件）`,`不确定，共 {0} 个原因`],causeCount:[`{1} ({0} {doubt|doubts})`,`{1}（疑義 {0} 件）`,`{1}（{0} 个疑点）`],acceptedDoubts:[`{0} accepted {doubt|doubts}`,`承認済みの疑義 {0} 件`,`{0} 个已接受的疑点`],allDoubts:[`Review all doubts`,`すべての疑義を確認`,`查看全部疑点`],doubts:[`Doubts`,`疑義`,`疑点`],incomplete:[`Its lineage may be incomplete`,`リネージが不完全な可能性があります`,`血缘可能不完整`],addedWith:[`with at least {0} more`,`ほか {0} 件以上`,`另有至少 {0} 个`],reportedBy:[`Reported by`,`報告元`,`上报来源`],"authority STATE":[`Catalog`,`カタログ`,`元数据目录`],"authority DEFINITION":[`Definition`,`定義`,`定义`],"authority RUN":[`Runs`,`実行`,`运行`],"authority OBSERVATION":[`Log`,`ログ`,`日志`],"authority DECLARATION":[`Declaration`,`宣言`,`声明`],"fact KIND":[`kind`,`種類`,`类型`],"fact COLUMNS":[`columns`,`カラム`,`字段`],"fact DESCRIPTION":[`description`,`説明`,`描述`],"fact OWNERS":[`owners`,`オーナー`,`负责人`],"fact TAGS":[`tags`,`タグ`,`标签`],"fact SQL":[`SQL`,`SQL`,`SQL`],"fact LINEAGE":[`lineage`,`リネージ`,`血缘`],"fact RUNS":[`runs`,`実行`,`运行`],reportedSince:[`since {0}`,`{0} から`,`自 {0}`],reportedUntil:[`no longer current since {0}`,`{0} 以降は履歴`,`自 {0} 起为历史`],splitOff:[`Split off`,`分離する`,`拆分`],otherWriters:[`Other jobs that write its tables`,`同じテーブルへの書き込み`,`也写入这些表`],sameJob:[`Same job`,`同じジョブ`,`同一作业`],anotherJob:[`Different job`,`別のジョブ`,`不同作业`],sameJobAs:[`{0} is {1}`,`{0} は {1} と同じ`,`{0} 即 {1}`],notSameJob:[`{0} is not {1}`,`{0} は {1} と別`,`{0} 不是 {1}`],ownJob:[`{0} is a separate job`,`{0} は独立したジョブ`,`{0} 是独立作业`],declarations:[`Manual declarations`,`手動の宣言`,`人工声明`],correct:[`Correct an edge, owner, description or tag`,`フロー・オーナー・説明・タグを修正`,`修正数据流、负责人、描述或标签`],correctProcess:[`Correct an owner, description or tag`,`オーナー・説明・タグを修正`,`修正负责人、描述或标签`],correctColumn:[`Correct an edge, description or tag`,`フロー・説明・タグを修正`,`修正数据流、描述或标签`],correction:[`Change`,`変更内容`,`更改`],"DECLARE FLOW":[`Add an incoming edge`,`ここへのフローを追加`,`添加流入的数据流`],"REMOVE FLOW":[`Remove an incoming edge`,`ここへのフローを削除`,`移除流入的数据流`],"DECLARE OWNER":[`Declare an owner`,`オーナーを宣言`,`声明负责人`],"REMOVE OWNER":[`Remove an owner`,`オーナーを削除`,`移除负责人`],"DECLARE DESCRIPTION":[`Set the description`,`説明を書く`,`编写描述`],"REMOVE DESCRIPTION":[`Remove the description`,`説明を削除`,`移除描述`],ownerHint:[`Declared owners replace the reported ones.`,`宣言したオーナーは、報告されたオーナーを置き換えます。`,`声明的负责人将取代上报的负责人。`],description:[`Description`,`説明`,`描述`],findSource:[`Find the upstream table`,`元のテーブルを検索`,`搜索来源表`],flowSource:[`From`,`フロー元`,`来源`],column:[`Column`,`カラム`,`字段`],choose:[`Choose …`,`選択…`,`请选择……`],why:[`Reason (optional)`,`理由（任意）`,`原因（可选）`],save:[`Save`,`保存`,`保存`],cancel:[`Cancel`,`キャンセル`,`取消`],withdraw:[`Withdraw`,`取り消す`,`撤回`],declaredFlow:[`Edge from {0}`,`{0} からのフロー`,`来自 {0} 的数据流`],declaredOwner:[`Owner {0}`,`オーナー {0}`,`负责人 {0}`],removedFact:[`Removed: {0}`,`削除済み: {0}`,`已移除：{0}`],noticeUntil:[`until {0}`,`{0}まで`,`截至 {0}`],temporary:[`{0} temporary {table is|tables are} hidden`,`一時テーブル{0}件を省略`,`已折叠 {0} 个临时表`],coarse:[`Dashed: a table-level edge, or possible lineage beyond one`,`破線: テーブル単位でのみ判明、またはその先の候補`,`虚线：仅知表级依赖，或其后可能的血缘`],provisional:[`Dotted: from a run in progress`,`点線: 実行中のジョブによる`,`点线：来自尚未结束的运行`],unresolved:[`Unknown tables in the SQL`,`SQL内の未報告テーブル`,`SQL 中尚未上报的表`],loading:[`Loading …`,`読み込み中…`,`加载中……`],slow:[`Headwater is taking longer than usual.`,`headwaterの応答に時間がかかっています。`,`headwater 响应比平时慢。`],notFound:[`This node was not found, or did not exist at the selected time.`,`この項目は存在しないか、その時点では存在しませんでした。`,`该项不存在，或在该时间点尚不存在。`],noNode:[`Set the attribute “node” to a name or an ID.`,`属性「node」に名前または ID を指定してください。`,`请将属性“node”设为名称或 ID。`],badAttribute:[`The attribute “{0}” cannot be “{1}”. Valid values: {2}.`,`属性「{0}」に「{1}」は指定できません。有効な値: {2}。`,`属性“{0}”不能为“{1}”。有效值：{2}。`],unreachable:[`{0} is not responding, or does not allow requests from {1}.`,`{0} が応答しないか、{1} からのリクエストを許可していません。`,`{0} 无响应，或不允许来自 {1} 的请求。`],retry:[`Try again`,`再試行`,`重试`],offline:[`Headwater is not responding. Is it running?`,`headwaterが応答しません。起動していますか？`,`headwater 无响应，请确认其正在运行。`],needsToken:[`This server requires a token.`,`このサーバーにはトークンが必要です。`,`此服务器需要令牌。`],token:[`Token`,`トークン`,`令牌`],signIn:[`Continue`,`続ける`,`继续`],nothing:[`No lineage yet`,`まだデータの流れがありません`,`尚无数据流`],stepScan:[`Scan a directory of SQL files, a dbt project or job definitions`,`SQL・dbtプロジェクト・ジョブ定義のフォルダーをスキャンする`,`扫描 SQL、dbt 项目或作业定义所在的文件夹`],stepOpenLineage:[`Send OpenLineage events from your jobs`,`ジョブの実行をOpenLineageで報告させる`,`让作业通过 OpenLineage 上报运行情况`],stepLoad:[`Load events from a file`,`イベントのファイルを読み込む`,`加载事件文件`],stepToken:[`If the server needs a token, set HEADWATER_TOKEN, or OPENLINEAGE_API_KEY for jobs.`,`トークンが必要なサーバーでは HEADWATER_TOKEN（ジョブでは OPENLINEAGE_API_KEY）を設定してください。`,`如果服务器需要令牌，请设置 HEADWATER_TOKEN（作业请设置 OPENLINEAGE_API_KEY）。`],copy:[`Copy`,`コピー`,`复制`],noFlows:[`This node has no known lineage.`,`リネージは不明です。`,`暂无已知血缘。`],theme:[`Switch theme`,`表示テーマ`,`明暗主题`],language:[`Language`,`言語`,`语言`],editor:[`GraphQL editor`,`GraphQLエディター`,`GraphQL 编辑器`],zoomIn:[`Zoom in`,`拡大`,`放大`],zoomOut:[`Zoom out`,`縮小`,`缩小`],fit:[`Show all`,`全体を表示`,`显示全部`],details:[`Details`,`詳細`,`详情`],sensitive:[`Sensitive`,`機密`,`敏感`],global:[`Part of a global table`,`グローバルテーブルの一部`,`全局表的一部分`],deleted:[`Deleted`,`削除済み`,`已删除`],dataStores:[`{0} {table or topic|tables and topics}`,`テーブル・トピック{0}件`,`{0} 个表和主题`],dashboards:[`Dashboards`,`ダッシュボード`,`仪表板`],pages:[`Pages`,`ページ`,`页面`],endpoints:[`Endpoints`,`エンドポイント`,`接口`],tracedCount:[`{0} traced`,`追跡済み {0} 件`,`已追踪 {0} 个`],possibleCount:[`{0} possible, beyond table-level edges`,`テーブル単位のフローの先に候補 {0} 件`,`表级依赖之后可能有 {0} 个`],unseenCount:[`{0} where a probe has not seen the values`,`プローブで値が確認されていないもの {0} 件`,`探测未发现这些值的有 {0} 个`],possibleFolded:[`Possible lineage in {0} data {store|stores}, beyond table-level edges. Show`,`テーブル単位のフローの先に候補 {0} 件。表示する`,`表级依赖之后可能还涉及 {0} 项数据。显示`],possibleShown:[`Dashed: possible lineage in {0} data {store|stores}. Hide`,`破線: 候補 {0} 件。非表示にする`,`虚线：可能涉及的 {0} 项数据。隐藏`],openDashboard:[`Open {0}`,`{0}を開く`,`打开{0}`],usage:[`Usage`,`利用状況`,`使用情况`],whoRead:[`Who read it?`,`誰が読んだ？`,`谁读取过？`],notLogged:[`Unknown: no query log covers this table.`,`不明です。対象のクエリログがありません。`,`未知：没有覆盖此表的查询日志。`],noLog:[`no log`,`ログなし`,`无日志`],loggedDays:[`A query log covers {0} of the last {1} days.`,`直近{1}日のうち{0}日分のクエリログがあります。`,`最近 {1} 天中有 {0} 天有查询日志。`],queries:[`Queries`,`クエリ数`,`查询次数`],users:[`Users`,`ユーザー数`,`用户数`],lastRead:[`Last read`,`最終参照`,`最近读取`],mostRead:[`Most read`,`よく参照されるカラム`,`最常读取`],unknownColumns:[`For {0} {query|queries}, some of the columns read are unknown.`,`{0}件のクエリは参照カラムの一部が不明です。`,`有 {0} 次查询读取的字段不完全已知。`],causes:[`Problems and their causes`,`問題とその原因`,`问题及原因`],whyLate:[`Why is it late?`,`なぜ遅れている？`,`为什么延迟？`],whatDelays:[`What could delay it?`,`遅延の要因は？`,`什么可能导致延迟？`],whyWrong:[`Check upstream for problems`,`上流の問題を調べる`,`检查上游问题`],suspects:[`Possible causes`,`考えられる原因`,`可能的原因`],examined:[`among {0} {node|nodes} upstream`,`上流の{0}件から`,`共检查上游 {0} 个节点`],noSuspect:[`No failure, delay or change was found in {0} {node|nodes} upstream.`,`上流の{0}件に失敗・遅延・変更はありません。`,`上游 {0} 个节点中未发现失败、延迟或变更。`],hopsUp:[`{0} {hop|hops} upstream`,`{0}ホップ上流`,`上游 {0} 级`],consequences:[`{0} {consequence|consequences}`,`影響 {0} 件`,`{0} 个后果`],runs:[`Recent runs`,`最近の実行`,`最近运行`],dueAt:[`Due {0}:`,`期限 {0}:`,`应于 {0} 完成：`],rowCount:[`{0} {row|rows}`,`{0} 行`,`{0} 行`],runLineage:[`Lineage of this run`,`この実行のリネージ`,`此次运行的血缘`],runInputs:[`Inputs`,`入力`,`输入`],runOutputs:[`Outputs`,`出力`,`输出`],runProducers:[`Runs that wrote its inputs`,`入力を書き込んだ実行`,`写入其输入的运行`],runConsumers:[`Runs that read its outputs`,`出力を使用した実行`,`使用其输出的运行`],ACTIVE:[`active`,`稼働中`,`活跃`],DORMANT:[`dormant`,`休止中`,`休眠`],ONE_OFF:[`one-off`,`単発`,`一次性`],ENDED:[`ended`,`終了`,`已结束`],dormantHint:[`This job is dormant: it has missed several of its usual runs.`,`このジョブは休止中です。通常の実行が数回行われていません。`,`此作业已休眠：它已错过多次例行运行。`],oneOffHint:[`This job is a one-off: it has run on only one occasion.`,`このジョブは単発で、一度しか実行されていません。`,`此作业是一次性的：它只运行过一次。`],endedHint:[`This job has ended.`,`このジョブは終了しました。`,`此作业已结束。`],successor:[`Replaced by:`,`後継ジョブ:`,`后继作业：`],variants:[`Variants`,`バリアント`,`变体`],every:[`every {0}`,`{0} ごと`,`每 {0}`],everyDays:[`every {0} days`,`{0} 日ごと`,`每 {0} 天`],firstRunAt:[`first run {0}`,`初回実行 {0}`,`首次运行 {0}`],lastRunAt:[`last run {0}`,`最終実行 {0}`,`最近运行 {0}`],environment:[`Environment`,`環境`,`环境`],fadedLine:[`Faded: dormant or one-off`,`薄い表示: 休止中または単発`,`淡色：休眠或一次性`],fadedCard:[`In this lineage graph, only inactive edges lead to this node ({0}).`,`この図では、実行されなくなったフローだけがここにつながります（{0}）。`,`在此图中，只有不再运行的数据流通向这里（{0}）。`],inactiveFolded:[`{0} data {store|stores} behind dormant or one-off edges. Show`,`休止中・単発のフローの先にデータ {0} 件。表示する`,`休眠或一次性数据流之后有 {0} 项数据。显示`],inactiveShown:[`{0} data {store|stores} behind dormant or one-off edges. Hide`,`休止中・単発のフローの先にデータ {0} 件。折りたたむ`,`休眠或一次性数据流之后有 {0} 项数据。折叠`],foreignShown:[`{0} data {store|stores} in other environments. Hide`,`他の環境のデータ {0} 件。除外する`,`其他环境的数据 {0} 项。排除`],foreignHidden:[`{0} data {store|stores} in other environments hidden. Show`,`他の環境のデータ {0} 件を除外中。表示する`,`已排除其他环境的数据 {0} 项。显示`],skippedTask:[`Skipped: {0} {1}`,`スキップ: {0} {1}`,`已跳过：{0} {1}`],runNone:[`None known`,`確認できません`,`未发现`],runReplaced:[`overwritten {0}`,`{0} に再書き込み`,`已于 {0} 重写`],runByPartition:[`same partition`,`同じパーティション`,`同一分区`],runByTime:[`inferred from timestamps`,`時刻から推定`,`根据时间推断`],runByOverlap:[`the writing run had not finished`,`書き込み側は未完了`,`写入方当时尚未完成`],runByJob:[`from the job’s lineage`,`ジョブのリネージから推定`,`根据作业血缘推断`],testsPassed:[`{1} of {0} {test|tests} passed when they last ran.`,`前回はテスト{0}件中{1}件が成功しました。`,`最近一次 {0} 个测试中 {1} 个通过。`],deadlines:[`Deadlines`,`期限`,`截止时间`],noDeadlines:[`No deadlines are set.`,`期限はまだありません。`,`尚无截止时间。`],notNeeded:[`No deadline depends on this node.`,`これを必要とする期限はありません。`,`没有依赖它的截止时间。`],markCore:[`Set deadline`,`期限を設定`,`设置截止时间`],timeZone:[`Time zone`,`タイムゾーン`,`时区`],criticalPath:[`Critical path`,`クリティカルパス`,`关键路径`],timeSpan:[`{0}–{1}`,`{0}〜{1}`,`{0}–{1}`],runAgain:[`if rerun: about {0}–{1}`,`再実行した場合: {0}〜{1} 頃`,`如果重跑：约 {0}–{1}`],expectedSpan:[`at best {0}–{1}`,`最短で {0}〜{1}`,`最早 {0}–{1}`],runningSpan:[`since {0}, expected to end {1}`,`{0} から、{1} 終了見込み`,`自 {0}，预计 {1} 结束`],latestBy:[`needed by {0}`,`{0} までに必要`,`最晚 {0}`],timelineHint:[`The timeline shows the critical path. Dashed bars are predictions, and diamonds mark when each job must finish. The red line is the deadline, and the dotted line is the current time.`,`クリティカルパス。破線のバーは予測、ひし形は最遅完了時刻、赤線は期限、点線は現在です。`,`关键路径。虚线条为预测，菱形为最晚完成时间，红线为截止时间，点线为当前时间。`],silentTasks:[`{0} {job reports|jobs report} no runs, such as {1}. The prediction assumes that such jobs take no time.`,`{1} など{0}件のジョブは実行を報告しないため、所要時間は0とみなします。`,`{1} 等 {0} 个作业未上报运行，按不耗时计算。`],asked:[`Must finish by`,`求められる完了時刻`,`要求完成时间`],signature:[`Signature`,`承諾`,`签署`],signFor:[`Sign for {0}`,`{0} として承諾`,`代表 {0} 签署`],signedBy:[`Signed by {0}`,`{0} が承諾`,`{0} 已签署`],signedLess:[`The requirement is now stricter than what {0} signed.`,`{0} が承諾した内容より厳しくなっています。`,`当前要求超出了 {0} 签署的内容。`],watch:[`Watch`,`ウォッチ`,`关注`],unwatch:[`Stop`,`解除`,`取消`],watched:[`{0} is notified about this node.`,`{0} に通知します。`,`通知 {0}。`],watchedUpstream:[`{0} is notified about this node and everything upstream.`,`上流も含めて {0} に通知します。`,`连同上游一起通知 {0}。`],alsoUpstream:[`and everything upstream`,`上流も含む`,`包括所有上游`],receiver:[`Receiver`,`通知先`,`接收方`],noReceivers:[`No notification receivers are configured. Add one to the server settings, and restart the server:`,`メッセージの宛先が設定されていません。サーバーの設定に追加して再起動してください：`,`尚未配置消息接收方。请在服务器设置中添加并重启：`],tryWatching:[`See what would have been sent in the last week:`,`過去 1 週間に送られたはずの内容を確認：`,`查看过去一周本会发送的消息：`],starterHint:[`Rules can add the tag {0} to columns whose names suggest personal data. The tag then propagates downstream.`,`個人データらしい名前のカラムに、ルールでタグ {0} を付けられます。タグは値の流れをたどります。`,`规则可为名称像个人数据的字段加上标签 {0}，标签随后会跟随数据流动。`],starterPreview:[`Preview the rules`,`対象を確認する`,`预览将被标记的字段`],starterMatches:[`The rules would tag {0} {column|columns}.`,`{0} 件のカラムが対象です。`,`将标记 {0} 个字段。`],starterApply:[`Apply these rules`,`このルールを設定`,`启用这些规则`],tag:[`Tag`,`タグ`,`标签`],"DECLARE TAG":[`Add a tag`,`タグを追加`,`添加标签`],"REMOVE TAG":[`Add a tag exception`,`タグの例外にする`,`设为标签的例外`],tagHint:[`Enter name or name=value. The tag propagates downstream.`,`name または name=value の形で入力します。タグはデータとともに下流へ伝わります。`,`格式为 name 或 name=value。标签会随数据传播到下游。`],exceptionHint:[`The tag will no longer apply to this node or propagate from it.`,`タグはここでは適用されなくなり、下流にも伝わりません。`,`该标签在此不再适用，也不再向下游传播。`],declaredTag:[`Tag {0}`,`タグ {0}`,`标签 {0}`],tagException:[`Exception for tag {0}`,`タグ {0} の例外`,`标签 {0} 的例外`],tagPath:[`The path of {0}`,`{0} の経路`,`{0} 的路径`],possible:[`possible`,`可能性あり`,`可能`],onlyLoads:[`only loads`,`読み込みのみ`,`仅加载`],alsoLoads:[`in some of its columns, and it loads more`,`一部のカラムに含まれ、ほかの値も読み込みます`,`部分字段含有此类数据，另有一些被加载`],loadsSensitive:[`Only loads sensitive data`,`機密データの読み込みのみ`,`仅加载敏感数据`],unseenFolded:[`{0} hidden where a probe has not seen the values. Show`,`プローブで値が確認されていない {0} 件を非表示中。表示する`,`已隐藏 {0} 处探测未见到值的位置。显示`],unseenShown:[`Hide where a probe has not seen the values`,`プローブで値が確認されていない箇所を非表示にする`,`隐藏探测未见到值的位置`],unseenLine:[`Faint dashes: only loaded, as far as a probe could see`,`薄い破線: プローブで確認できた範囲では読み込みのみ`,`淡色虚线：就探测所见，仅被加载`],unseenHint:[`“Not seen” proves nothing: requests that the tests do not make may pass the values on.`,`「未検出」は証明ではありません。テストにないリクエストでは値が渡される可能性があります。`,`“未见到”并不能证明什么：测试未发出的请求仍可能传递这些值。`],probeResults:[`Probe results`,`プローブの結果`,`探测结果`],"probe SEEN":[`seen by a probe`,`プローブで検出`,`探测已见到`],"probe NOT_SEEN":[`only loaded: not seen by a probe`,`読み込みのみ: プローブで未検出`,`仅加载：探测未见到`],"probe UNDECIDED":[`only loaded: undecided`,`読み込みのみ: 判定不能`,`仅加载：无法判定`],possiblySensitive:[`Possibly sensitive`,`機密の可能性あり`,`可能敏感`],flagFlow:[`Flag wrong or missing lineage`,`フローの誤り・欠落を報告`,`反馈错误或缺失的数据流`],flagKind:[`Problem`,`問題`,`问题`],"flag WRONG":[`An incoming edge is wrong`,`ここへのフローが誤っている`,`流入的数据流有误`],"flag MISSING":[`An incoming edge is missing`,`ここへのフローが欠けている`,`缺少流入的数据流`],"flagged WRONG":[`The edge from {0} is wrong`,`{0} からのフローが誤っている`,`来自 {0} 的数据流有误`],"flagged MISSING":[`An edge from {0} is missing`,`{0} からのフローが欠けている`,`缺少来自 {0} 的数据流`],flowSourceIfKnown:[`From (if known)`,`フロー元（わかる場合）`,`来源（如已知）`],sendFlag:[`Send`,`送信`,`提交`],flagSent:[`Flagged. The lineage will change if an editor accepts your flag.`,`報告しました。編集者が承認するとリネージに反映されます。`,`已提交。编辑者接受后血缘才会改变。`],openFlags:[`Flagged by readers`,`閲覧者からの報告`,`读者的反馈`],accept:[`Accept`,`承認`,`接受`],reject:[`Reject`,`却下`,`驳回`],"accept WRONG":[`Removes the edge`,`フローを削除します`,`将移除该数据流`],"accept MISSING":[`Adds the edge`,`フローを追加します`,`将添加该数据流`],acceptOnly:[`Closes the flag. The flag names no upstream node, so you need to add the edge yourself.`,`報告を閉じます。フロー元の指定がないため、フローは手動で追加してください。`,`将关闭该反馈。其中未指明来源，请自行添加数据流。`],restricted:[`Restricted`,`閲覧制限`,`受限`],restrictedHint:[`Access to this node is restricted by a tag. You can see only its position in the lineage graph.`,`閲覧権限のないタグが付いているため、リネージ上の位置だけを表示しています。`,`它带有您无权查看的标签，因此仅显示其在血缘中的位置。`],withheld:[`Hidden because it may reveal restricted data`,`閲覧制限のあるデータに関わるため非表示`,`可能涉及受限数据，不予显示`],forbidden:[`You do not have permission to do this.`,`この操作の権限がありません。`,`您没有执行此操作的权限。`],otherToken:[`Use another token`,`別のトークンを使う`,`使用其他令牌`],operations:[`Operations`,`運用`,`运维`],readsTab:[`Reads`,`読み取り`,`读取记录`],"report owners":[`Owners`,`所有者`,`负责人`],"question owners":[`Which tables have no owner?`,`所有者のいないテーブルは？`,`哪些表没有负责人？`],reports:[`Reports`,`レポート`,`报告`],"report security":[`Security`,`セキュリティ`,`安全`],"report drift":[`Drift`,`ドリフト`,`漂移`],"report connections":[`Connections`,`接続`,`连接`],"report quality":[`Quality`,`品質`,`质量`],"report heat":[`Heat`,`重要度`,`热度`],"report cost":[`Cost`,`コスト`,`成本`],"report unused":[`Unused`,`未使用`,`未使用`],"report layers":[`Layers`,`レイヤー`,`分层`],"question security":[`Where does sensitive data end up?`,`機密データはどこへ流れる？`,`敏感数据流向了哪里？`],"question drift":[`Do the repository, the database and the runs agree?`,`リポジトリ・データベース・実行は一致している？`,`代码库、数据库与运行是否一致？`],"question connections":[`Where does lineage break between sources?`,`つながっていないソースは？`,`哪些来源没有对上？`],"question quality":[`Can I trust this lineage?`,`このリネージは信頼できる？`,`血缘可信吗？`],"question heat":[`Which tables and jobs matter most?`,`最も依存されているのは？`,`什么被依赖得最多？`],"question cost":[`What does each table and job cost?`,`テーブルやジョブのコストは？`,`各表和作业的成本是多少？`],"question unused":[`What is no longer used?`,`止められるものは？`,`哪些可以下线？`],"question layers":[`Which edges break the warehouse’s layer rules?`,`レイヤー構成に反する箇所は？`,`哪里违反了数仓分层？`],noReport:[`This server has no such report.`,`このサーバーにそのレポートはありません。`,`此服务器没有该报告。`],computing:[`Still computing. The report appears here when it is ready.`,`計算中です。完了するとここに表示されます。`,`仍在计算，完成后将显示在此处。`],computingNewer:[`a newer result is being computed`,`新しい結果を計算中`,`正在计算新结果`],reportAge:[`as of {0} ({1} old)`,`{0} 時点（{1} 前）`,`截至 {0}（{1} 前）`],findings:[`{0} {finding|findings}`,`指摘 {0} 件`,`{0} 个问题`],omittedRows:[`{0} more {row is|rows are} not listed.`,`ほか {0} 行は表示されていません。`,`另有 {0} 行未列出。`],incompleteReport:[`This report is incomplete, so rows may be missing.`,`このレポートは不完全です。行がなくても問題がないとは限りません。`,`此报告不完整：未列出不代表没有问题。`],onlyOwner:[`Show only this owner’s rows`,`この所有者の行だけを表示`,`仅显示该负责人的行`],allResults:[`Show as a list (Shift+Enter)`,`一覧で表示（Shift+Enter）`,`以列表显示（Shift+Enter）`],searchResults:[`Search results`,`検索結果`,`搜索结果`],words:[`Search terms`,`キーワード`,`关键词`],matches:[`{0} {match|matches}`,`{0} 件`,`{0} 个结果`],atLeastMatches:[`At least {0} {match|matches}`,`{0} 件以上`,`至少 {0} 个结果`],onlyProblems:[`Only with problems`,`問題のあるもののみ`,`仅显示有问题的`],checkedFirst:[`Only the first {0} matches were checked for problems.`,`問題を確認したのは最初の {0} 件だけです。`,`仅检查了前 {0} 个结果是否有问题。`],narrowDown:[`There are too many results to list. Use search to narrow them down.`,`一覧に表示しきれません。検索で絞り込んでください。`,`数量超出列表上限，请用搜索缩小范围。`],showMore:[`Show more`,`さらに表示`,`显示更多`],showAll:[`Read more`,`すべて読む`,`展开全部`],showLess:[`Show less`,`折りたたむ`,`收起`],browse:[`Browse`,`一覧`,`浏览`],"tree DATASTORE":[`Data`,`データ`,`数据`],"tree PROCESS":[`Jobs`,`ジョブ`,`作业`],skipTree:[`Skip the tree`,`ツリーをスキップ`,`跳过目录树`],emptyFolder:[`There is nothing here.`,`ここには何もありません。`,`这里没有内容。`],job:[`job`,`ジョブ`,`作业`],columnCount:[`{0} {column|columns}`,`{0} カラム`,`{0} 个字段`],openPage:[`Open its page`,`ページを開く`,`打开详情页`],lineage:[`Lineage`,`リネージ`,`血缘`],actions:[`Actions`,`操作`,`操作`],lastWritten:[`Last written`,`最終書き込み`,`最近写入`],due:[`Due`,`期限`,`应到时间`],link:[`Link`,`リンク`,`链接`],type:[`Type`,`型`,`类型`],brokenTests:[`Tests that break`,`実行できなくなるテスト`,`将无法运行的测试`],fieldsOf:[`Fields of {0}`,`{0} のフィールド`,`{0} 的子字段`],filterColumns:[`Filter the columns`,`カラムを絞り込む`,`筛选字段`],tests:[`Tests`,`テスト`,`测试`],"test passed":[`passed`,`成功`,`通过`],"test failed":[`failed`,`失敗`,`未通过`],"test unknown":[`no known result`,`結果は不明`,`结果未知`],whatBreaks:[`What breaks?`,`何が壊れる？`,`会影响什么？`],noSql:[`This job has no known SQL.`,`このジョブの SQL は不明です。`,`此作业没有已知的 SQL。`],inputsAndReaders:[`Inputs and readers`,`入力と利用先`,`输入与使用方`],readsAndWrites:[`Reads and writes`,`読み書き`,`读写`],madeOf:[`Directly upstream`,`入力`,`来源`],feeds:[`Directly downstream`,`出力先`,`流向`],runsTab:[`Runs`,`実行`,`运行`],history:[`History`,`履歴`,`历史`],compareDays:[`Compare with {0} {day|days} ago`,`{0} 日前と比較`,`与 {0} 天前比较`],changesUpstream:[`SQL and table schema changes in the last {0} days, here and upstream`,`過去 {0} 日間の SQL とスキーマの変更（ここと上流）`,`近 {0} 天此处及上游的 SQL 与表结构变更`],moreChanges:[`There may be more changes than are listed.`,`表示されていない変更がある可能性があります。`,`可能还有未列出的变更。`],noneKnown:[`None known.`,`確認されていません。`,`没有已知的。`],incidents:[`Incidents`,`インシデント`,`故障`],wrongNow:[`What is wrong now?`,`いま何が問題？`,`现在有什么问题？`],noIncident:[`Nothing is failing or late.`,`失敗も遅延もありません。`,`没有失败或延迟。`],noIncidentKnown:[`There are no known incidents, but not everything could be checked.`,`既知のインシデントはありませんが、すべては確認できていません。`,`没有已知故障，但未能检查全部内容。`],lasting:[`For {0}`,`{0} 継続中`,`已持续 {0}`],endangers:[`Puts at risk`,`影響を受ける期限`,`危及`],heldUpBy:[`Held up by`,`遅延の原因：`,`受阻于`],options:[`Options`,`オプション`,`选项`],line:[`line {0}`,`{0} 行目`,`第 {0} 行`],indirect:[`+{0} indirect`,`間接 +{0}`,`间接 +{0}`],indirectDown:[`{0} more {table depends|tables depend} on it through filters or joins. Show`,`ほか {0} テーブルがフィルターや結合を通じて依存しています。表示する`,`另有 {0} 张表通过过滤或关联依赖它。显示`],indirectUp:[`{0} more {table affects|tables affect} its rows. Show`,`ほか {0} テーブルが行を左右します。表示する`,`另有 {0} 张表决定其行。显示`],withHidden:[`(including {0} that you hid)`,`（非表示の {0} 件を含む）`,`（含已隐藏的 {0} 个）`],ifDropped:[`If it is dropped: {0}`,`削除した場合: {0}`,`如果删除：{0}`],dropNeedsServer:[`Tests and SQL can depend on a column that has no downstream lineage. Before you drop it, run: headwater affected --drop`,`フローがなくても、テストや SQL がカラムを必要とする場合があります。削除前に実行してください: headwater affected --drop`,`即使没有数据流，测试和 SQL 也可能需要该字段。删除前请运行：headwater affected --drop`],"count breaks":[`{0} {dependent breaks|dependents break}`,`{0} 件が壊れる`,`{0} 个中断`],"count tests":[`{0} {test breaks|tests break}`,`テスト {0} 件が壊れる`,`{0} 个测试无法运行`],"count stale":[`{0} {goes|go} stale`,`{0} 件が更新されなくなる`,`{0} 个不再更新`],"count changes":[`{0} {changes|change}`,`{0} 件が変わる`,`{0} 个变化`],"count inactive":[`{0} affected only through inactive edges`,`{0} 件は停止中のフロー経由のみ`,`{0} 个仅经由不再运行的数据流`],"count fixes":[`{0} to fix`,`要修正 {0} 件`,`{0} 个需修改`],filesToEdit:[`{0} {file|files} to edit`,`編集するファイル {0} 件`,`需修改 {0} 个文件`],placesToFix:[`{0} {place|places} to fix`,`修正箇所 {0} 件`,`需修改 {0} 处`],workFirst:[`{0}, {1} of them first`,`{0}（うち {1} 件を先に）`,`{0}，其中 {1} 项需先处理`],shownOf:[`Showing {0} of {1} affected`,`影響を受ける {1} 件中 {0} 件を表示`,`显示 {1} 个受影响项中的 {0} 个`],inLoggedDays:[`in {0} logged {day|days}`,`（ログ {0} 日分）`,`（{0} 天的日志）`],"stage FIRST":[`Fix first`,`最初に修正`,`先修改`],"stage LATER":[`Then fix`,`次に修正`,`再修改`],"need JOB":[`Job`,`ジョブ`,`作业`],"need ENDPOINT":[`Endpoint`,`エンドポイント`,`接口`],"need PAGE":[`Page`,`ページ`,`页面`],"need TASK":[`Job`,`ジョブ`,`作业`],"need TEST":[`Test`,`テスト`,`测试`],"need FOREIGN_KEY":[`Foreign key`,`外部キー`,`外键`],"need GENERATED_COLUMN":[`Generated column`,`生成カラム`,`生成字段`],"need POLICY":[`Row policy`,`行ポリシー`,`行级策略`],"need TRIGGER":[`Trigger`,`トリガー`,`触发器`],"need DATABASE_OBJECT":[`Database object`,`データベースオブジェクト`,`数据库对象`],statement:[`Statement`,`SQL 文`,`语句`],callsPerDay:[`Calls a day: {0} (days observed: {1})`,`1 日あたり {0} 回 (観測日数: {1})`,`每天 {0} 次（观测 {1} 天）`],runsPerDay:[`Runs a day: {0}`,`1 日あたり {0} 回実行`,`每天运行 {0} 次`],lastUsed:[`Last used: {0}`,`最終使用: {0}`,`最近使用：{0}`],inVersion:[`Version {0}`,`バージョン {0}`,`版本 {0}`],loggedReads:[`Logged queries: {0} (days covered: {1})`,`ログ上のクエリ: {0} 件 (対象日数: {1})`,`日志中的查询：{0} 次（覆盖 {1} 天）`],tracedDays:[`Days covered by traces: {0}`,`トレースの対象日数: {0}`,`链路追踪覆盖 {0} 天`],tracedUse:[`Traced services`,`トレース対象のサービス`,`被追踪的服务`],neededTables:[`Tables that it needs`,`必要なテーブル`,`所需的表`],"outcome breaks":[`Breaks`,`壊れる`,`中断`],"outcome stale":[`Goes stale`,`更新されなくなる`,`不再更新`],"outcome changes":[`Changes`,`変わる`,`变化`],"outcome inactive":[`Only through dormant or one-off edges`,`休止中・単発のフロー経由のみ`,`仅经由休眠或一次性数据流`],noValueAffected:[`No values change, but rows do.`,`値は変わりませんが、行が変わります。`,`取值不变，但行会变化。`],nothingKnownAffected:[`No effect was found, but that is not certain.`,`影響は見つかりませんが、確実ではありません。`,`未发现影响，但并不确定。`],notCertain:[`(not certain)`,`（不確実）`,`（不确定）`],withDoubted:[`{0} ({1} in doubt)`,`{0}（うち {1} 件は不確実）`,`{0}（其中 {1} 个存疑）`],seeDoubt:[`In doubt [{0}]`,`不確実 [{0}]`,`存疑 [{0}]`],ownersToTell:[`Owners to notify:`,`連絡する所有者:`,`需通知的负责人：`],allRows:[`Common to all: {0}`,`すべて共通: {0}`,`全部均为：{0}`],otherConditions:[`{0} more {condition does|conditions do} not affect this column`,`このカラムに影響しない条件がほかに {0} 件`,`另有 {0} 个条件不影响该字段`],FILTER:[`Filter:`,`絞り込み条件:`,`过滤条件：`],GROUP_BY:[`Grouped by:`,`集計単位:`,`分组依据：`],"FILTER in":[`Filter in {0}:`,`{0} の絞り込み条件:`,`{0} 中的过滤条件：`],"GROUP_BY in":[`{0} is grouped by:`,`{0} の集計単位:`,`{0} 的分组依据：`],tableCount:[`{0} {table|tables}`,`{0} テーブル`,`{0} 张表`],filterTables:[`Filter the tables`,`テーブルを絞り込む`,`筛选表`],dotLegend:[`Sensitive data (a ring means possibly sensitive)`,`機密データ（輪は可能性のみ）`,`敏感数据（空心表示仅为可能）`],legend:[`Legend`,`凡例`,`图例`],keyDetails:[`Go to the details panel`,`詳細へ移動`,`移到详情`],keyGraph:[`Go to the lineage graph`,`リネージ図へ移動`,`移到血缘图`],findInCode:[`Find in the code`,`コード内を検索`,`在代码中查找`],code:[`Code`,`コード`,`代码`],sourceCode:[`Source`,`ソース`,`源代码`],compiledSql:[`Compiled SQL`,`コンパイル済み SQL`,`编译后的 SQL`],arguments:[`Arguments`,`引数`,`参数`],inTables:[`in {0} tables`,`{0} テーブルにあり`,`见于 {0} 张表`],otherNames:[`{0} more {column has|columns have} a different name. Show`,`名前の異なるカラムがほかに {0} 件。表示する`,`另有 {0} 个其他名称的字段。显示`],withFlows:[`{0} with lineage`,`リネージあり {0} 件`,`{0} 个有血缘`],withoutInputs:[`Origins (no known inputs)`,`ソース（既知の入力なし）`,`源头（无已知输入）`],otherInputs:[`Intermediate nodes`,`途中`,`中间环节`],noSuspectWithoutRuns:[`No SQL or table schema changes were found in {0} {node|nodes} upstream. Failures and delays are unknown because the jobs report no runs.`,`上流の{0}件に SQL やスキーマの変更はありません。ジョブが実行を報告しないため、失敗や遅延は不明です。`,`上游 {0} 个节点中未发现 SQL 或表结构变更。作业未上报运行，因此失败和延迟未知。`],compiledLine:[`compiled line {0}`,`コンパイル後の {0} 行目`,`编译后第 {0} 行`],notKnown:[`Unknown`,`不明`,`未知`],notAllChecked:[`Not everything upstream could be checked, so a cause may have been missed.`,`上流をすべては確認できなかったため、原因を見落としている可能性があります。`,`未能检查全部上游，可能遗漏了原因。`],sourceProblems:[`Sources: {0} {problem|problems}`,`ソース: 問題 {0} 件`,`数据源：{0} 个问题`],rowsToReview:[`{0} {row|rows} to review`,`確認が必要な行 {0} 件`,`{0} 行待查看`],nothingToReview:[`Inconclusive: see the notes below`,`判断できません。下の注記を参照してください`,`尚无结论：请查看下方说明`],unseenReaders:[`People and unconnected tools may still query this data. Connect a query log to find out.`,`人や未接続のツールが参照している可能性はあります。確認にはクエリログが必要です。`,`用户或未接入的工具仍可能查询它，只有查询日志才能确认。`],noTestResults:[`These tests have no known results.`,`これらのテストの結果は不明です。`,`这些测试的结果未知。`]},co={FAILED_RUN:[`実行失敗`,`运行失败`],MISSING_RUN:[`未完了の実行`,`运行缺失`],LATE_PARTITION:[`パーティション遅延`,`分区延迟`],FAILED_TEST:[`テスト失敗`,`测试失败`],ROW_DROP:[`行数の急減`,`行数骤降`],CHANGED_SQL:[`SQLの変更`,`SQL 变更`],CHANGED_SCHEMA:[`スキーマの変更`,`结构变更`],SAFE:[`順調`,`安全`],AT_RISK:[`危険`,`有风险`],MISSED:[`超過`,`已超时`],WAITING:[`待機中`,`等待中`],DONE:[`完了`,`已完成`],FAILED:[`失敗`,`失败`],STALE:[`再実行が必要`,`需重跑`],TABLE:[`テーブル`,`表`],VIEW:[`ビュー`,`视图`],MATERIALIZED_VIEW:[`マテリアライズドビュー`,`物化视图`],COLUMN:[`カラム`,`字段`],TOPIC:[`トピック`,`主题`],STREAM:[`ストリーム`,`流`],KEY_VALUE:[`キーバリュー`,`键值存储`],FILE:[`ファイル`,`文件`],ENDPOINT:[`エンドポイント`,`接口`],PAGE:[`ページ`,`页面`],EVENT:[`イベント`,`事件`],DASHBOARD:[`ダッシュボード`,`仪表板`],CHART:[`チャート`,`图表`],REPORT:[`レポート`,`报表`],METRIC:[`指標`,`指标`],MODEL:[`モデル`,`模型`],SERVICE:[`サービス`,`服务`],APPLICATION:[`アプリケーション`,`应用`],SYNC:[`同期`,`同步`],SCRIPT:[`スクリプト`,`脚本`],QUERY:[`クエリ`,`查询`],UNKNOWN:[`不明`,`未知`],IDENTITY:[`そのまま`,`直接复制`],TRANSFORMATION:[`変換`,`转换`],AGGREGATION:[`集計`,`聚合`],JOIN:[`結合`,`关联`],FILTER:[`フィルター`,`过滤`],GROUP_BY:[`グループ化`,`分组`],SORT:[`並べ替え`,`排序`],WINDOW:[`ウィンドウ`,`窗口`],SCAN:[`読み取り`,`扫描`],PROJECT:[`射影`,`投影`],AGGREGATE:[`集計`,`聚合`],WRITE:[`書き込み`,`写入`],SET:[`集合演算`,`集合运算`],CONDITIONAL:[`条件`,`条件`],OTHER:[`その他`,`其他`],START:[`開始`,`已开始`],RUNNING:[`実行中`,`运行中`],COMPLETE:[`完了`,`已完成`],FAIL:[`失敗`,`失败`],ABORT:[`中止`,`已中止`],LIMIT:[`件数の上限`,`数量上限`],DEADLINE:[`時間切れ`,`超时`],EDGES:[`線の数の上限`,`连线数量上限`]},lo={en:`English`,ja:`日本語`,zh:`中文`},uo=[(()=>{try{return localStorage.getItem(`language`)}catch{return null}})()??``,...navigator.languages].map(e=>e.slice(0,2)).find(e=>e in lo)??`en`;document.documentElement.lang=uo;var fo=Object.keys(lo).indexOf(uo),po=new Intl.NumberFormat(uo);function mo(e){return(t,...n)=>e[t][fo].replace(/\{([a-z ]+)\|([a-z ]+)\}/g,n[0]===1?`$1`:`$2`).replace(/\{(\d)\}/g,(e,t)=>{let r=n[Number(t)];return typeof r==`number`?po.format(r):r??``})}var P=mo(so),ho=e=>co[e]?.[fo-1]??e.toLowerCase().replaceAll(`_`,` `),go=e=>new Date(e).toLocaleString(uo,{month:`short`,day:`numeric`,hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`,...e.slice(0,4)!==String(new Date().getFullYear())&&{year:`numeric`}}),_o=go,vo=({activity:e,lastRunAt:t})=>P(e)+(t?` · ${P(`lastRunAt`,go(t))}`:``),yo=e=>new Date(e).toLocaleTimeString(uo,{hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`}),bo=Intl.DateTimeFormat().resolvedOptions().timeZone,xo={get:()=>sessionStorage.getItem(`token`)??``,set:e=>sessionStorage.setItem(`token`,e)},So=()=>xo.get()?{Authorization:`Bearer ${xo.get()}`}:{},Co=15,wo=1/0,To;async function Eo(){let e=await fetch(`auth/session`,{headers:So(),signal:AbortSignal.timeout(3e4)});if(!e.ok)throw Error(`HTTP ${e.status}`);let t=await e.json();return wo=Date.now()+((t.expiresIn??1/0)-Co)*1e3,t}function es(){return To??=(window.isSecureContext?navigator.locks.request(`session`,Eo):Eo()).finally(()=>To=void 0)}var ts=!0;async function ns(){!ts&&!To&&Date.now()<wo||(ts=!1,await es().catch(()=>void 0))}var rs=new BroadcastChannel(`signed-out`);rs&&(rs.onmessage=()=>location.reload());async function is(){if(xo.get()){xo.set(``),location.reload();return}let e=await fetch(`auth/logout`,{method:`POST`});if(!e.ok)throw Error(`HTTP ${e.status}`);let{next:t}=await e.json();rs?.postMessage(null),location.assign(t)}var as=class extends Error{code;constructor(e,t){super(t),this.code=e}},F=class extends String{__apiType;value;__meta__;constructor(e,t){super(e),this.value=e,this.__meta__=t}toString(){return this.value}};new F(`
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
    `,{fragmentName:`TagMark`}),new F(`
    fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`,{fragmentName:`NodeSummary`}),new F(`
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`,{fragmentName:`Listed`}),new F(`
    fragment Defined on DefinedTest {
  name
  kind
  column
  columns
  arguments {
    name
    value
  }
  sql
}
    `,{fragmentName:`Defined`}),new F(`
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
    `,{fragmentName:`ReportedSource`}),new F(`
    fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}`,{fragmentName:`Reporters`}),new F(`
    fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}
    `,{fragmentName:`PathNode`}),new F(`
    fragment ReportValue on ReportValue {
  text
  number
  estimated
}
    `,{fragmentName:`ReportValue`}),new F(`
    fragment StarterRule on TagRule {
  name
  tag
  value
  column
  except
  type
  description
}
    `,{fragmentName:`StarterRule`}),new F(`
    fragment StarterMatches on TagRuleDryRun {
  matches {
    rule
    node {
      id
      region
      namespace
      name
      description
      tags {
        ...TagMark
      }
      ... on Column {
        path
      }
    }
  }
  totalCount
  complete
  gaps {
    region
    reason
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`,{fragmentName:`StarterMatches`}),new F(`
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}
    `,{fragmentName:`Problem`}),new F(`
    fragment RunData on RunData {
  nodeId
  name
  partitions
  basis
  replacedAt
}
    `,{fragmentName:`RunData`}),new F(`
    fragment LinkedRun on LineageRun {
  process {
    id
    name
  }
  runId
  state
  startedAt
}
    `,{fragmentName:`LinkedRun`}),new F(`
    fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}
    `,{fragmentName:`NeedDetails`}),new F(`
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}
    `,{fragmentName:`Alert`}),new F(`
    fragment ReadStore on ReportedName {
  id
  region
  namespace
  name
}
    `,{fragmentName:`ReadStore`}),new F(`
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
    `,{fragmentName:`PlanOperator`}),new F(`
    fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
      producers {
        owners
      }
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    source {
      text
      language
    }
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`,{fragmentName:`NodeDetails`}),new F(`
    fragment Destination on DataStore {
  id
  namespace
  name
  kind
  owners
  url
  producers {
    owners
  }
}
    `,{fragmentName:`Destination`}),new F(`
    fragment Distances on Lineage {
  nodes {
    distance
    node {
      id
    }
  }
}
    `,{fragmentName:`Distances`}),new F(`
    fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
    `,{fragmentName:`DoubtCause`}),new F(`
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
    fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`,{fragmentName:`Doubt`}),new F(`
    fragment Hop on Lineage {
  edges {
    from
    to
    kinds
    coarse
    activity
    lastRunAt
    sources {
      kinds
      origin
      provisional
      expression
      process {
        region
        namespace
        restricted
        id
      }
    }
  }
  complete
  doubts {
    ...Doubt
  }
  hidden {
    temporary
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`,{fragmentName:`Hop`});var os=new F(`
    query Branches($kind: NodeKind!, $path: [String!]!, $first: Int!) {
  browse(kind: $kind, path: $path, first: $first) {
    nodes {
      name
      count
      node {
        __typename
        id
        region
        ... on DataStore {
          storeKind: kind
        }
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),ss=new F(`
    query Folder($kind: NodeKind!, $path: [String!]!, $first: Int!) {
  browse(kind: $kind, path: $path, first: $first) {
    nodes {
      name
      count
      node {
        ...Listed
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),cs=new F(`
    query Results($text: String!, $kinds: [NodeKind!], $type: String, $owner: String, $tag: String, $region: String, $first: Int!, $counted: Boolean! = false) {
  search(
    query: $text
    kinds: $kinds
    type: $type
    owner: $owner
    tag: $tag
    region: $region
    first: $first
    order: RELEVANCE
  ) {
    edges {
      namesakes
      node {
        ...Listed
      }
    }
    similar {
      ...Listed
    }
    totalCount @include(if: $counted)
    indexing
    pageInfo {
      hasNextPage
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),ls=new F(`
    query Resolve($name: String!) {
  lineage(of: {name: $name}, granularity: COLUMN, depth: 0, limit: 1) {
    root {
      id
    }
  }
}
    `),us=new F(`
    query RegionNames {
  regions {
    name
  }
}
    `),ds=new F(`
    query Columns($of: NodeRef!) {
  node(of: $of) {
    ... on DataStore {
      tests {
        ...Defined
      }
      columns(first: 10000, nested: true) {
        totalCount
        nodes {
          id
          path
          type
          description
          restricted
          tags {
            ...TagMark
          }
        }
      }
    }
  }
}
    fragment Defined on DefinedTest {
  name
  kind
  column
  columns
  arguments {
    name
    value
  }
  sql
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`),fs=new F(`
    query TestResults($of: NodeRef!) {
  runs(of: $of, first: 1) {
    tests {
      name
      column
      passed
      warning
    }
    gaps {
      region
      reason
    }
  }
}
    `),ps=new F(`
    query Neighbours($of: NodeRef!) {
  lineage(of: $of, depth: 1, limit: 1000, filter: {showUnimportant: true}) {
    nodes {
      upstream
      downstream
      node {
        ...Listed
      }
    }
    edges {
      from
      to
      probe
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),ms=new F(`
    query History($of: NodeRef!, $since: DateTime) {
  rootCause(of: $of, symptom: WRONG, since: $since, first: 100) {
    suspects {
      cause {
        ...Problem
      }
      consequences {
        ...Problem
      }
      consequenceCount
    }
    suspectCount
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),hs=new F(`
    mutation AcknowledgeIncident($incident: ID!, $acknowledged: Boolean!, $note: String) {
  acknowledgeIncident(
    incident: $incident
    acknowledged: $acknowledged
    note: $note
  ) {
    version
  }
}
    `),gs=new F(`
    mutation AssignIncident($incident: ID!, $to: String, $note: String) {
  assignIncident(incident: $incident, to: $to, note: $note) {
    version
  }
}
    `),_s=new F(`
    mutation MuteIncident($incident: ID!, $until: DateTime, $note: String) {
  muteIncident(incident: $incident, until: $until, note: $note) {
    version
  }
}
    `),vs=new F(`
    query Incidents($first: Int!, $since: DateTime, $filter: IncidentFilter) {
  incidents(first: $first, since: $since, filter: $filter) {
    nodes {
      id
      state
      assignee
      acknowledgement {
        who
        note
      }
      mute {
        until
      }
      actions {
        kind
        who
        at
        note
        assignee
        until
      }
      cause {
        ...Problem
      }
      consequences {
        ...Problem
      }
      consequenceCount
      deadlines {
        name
        priority
        state
        reason: reasonPhrase
        node {
          id
          name
        }
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),ys=new F(`
    query ProblemsOf($of: [ID!]!, $withDoubts: Boolean!) {
  health(of: $of) {
    unhealthy {
      id
      problems {
        ...Problem
      }
    }
    complete
    doubts @include(if: $withDoubts) {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),bs=new F(`
    query Dependents($of: NodeRef!) {
  lineage(of: $of, direction: DOWNSTREAM, depth: 100, limit: 500) {
    nodes {
      node {
        __typename
        id
        name
      }
    }
    complete
  }
}
    `);new F(`
    query ComponentRoot($of: NodeRef!) {
  lineage(of: $of, granularity: COLUMN, depth: 0, limit: 1) {
    root {
      __typename
      id
      ... on Column {
        dataStore {
          id
        }
      }
    }
  }
}
    `);var xs=new F(`
    query Computation($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!]!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 100
    limit: 500
    asOf: $asOf
    dependencies: $dependencies
    filter: {showUnimportant: true}
  ) {
    nodes {
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            ...NodeSummary
            producers {
              id
              name
            }
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      sources {
        expression
        kinds
        process {
          id
          name
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Ss=new F(`
    query InputsOfColumn($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!]!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 1
    asOf: $asOf
    dependencies: $dependencies
    filter: {showUnimportant: true}
  ) {
    nodes {
      node {
        id
        name
        ... on Column {
          path
        }
      }
    }
    edges {
      from
      to
      sources {
        process {
          id
        }
        operators {
          kind
          snippet
        }
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    `),Cs=new F(`
    query Inputs($of: NodeRef!, $granularity: Granularity!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: $granularity
    depth: 1
    filter: {showUnimportant: true}
  ) {
    nodes {
      node {
        ...NodeSummary
      }
    }
    edges {
      from
      to
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),ws=new F(`
    mutation Declare($change: DeclarationInput!) {
  declare(changes: [$change]) {
    position
  }
}
    `),Ts=new F(`
    query ReportedBy($of: NodeRef!) {
  node(of: $of) {
    ...Reporters
  }
}
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}`),Es=new F(`
    query DoubtCauses($first: Int!) {
  doubtCauses(first: $first) {
    causes {
      cause {
        ...DoubtCause
      }
      affectedCount
      places {
        stableId
        checksum
        label
        reason: reasonPhrase
        tables
        file {
          source
        }
        acceptance {
          reason
          by
          at
          source
        }
        acceptanceExpired
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),ec=new F(`
    mutation AcceptDoubts($doubts: [DoubtInput!]!, $reason: String!) {
  acceptDoubts(doubts: $doubts, reason: $reason) {
    __typename
  }
}
    `),tc=new F(`
    mutation ReopenDoubts($stableIds: [String!]!) {
  reopenDoubts(stableIds: $stableIds) {
    __typename
  }
}
    `),nc=new F(`
    query ReportList {
  reports {
    name
    title
    description
    options {
      name
      description
      default
      choices
    }
  }
}
    `),rc=new F(`
    query Report($name: String!, $options: [ReportOptionInput!]!, $kinds: [String!], $owner: String, $namespace: String, $tag: String, $sort: String, $descending: Boolean!, $first: Int!) {
  report(
    name: $name
    options: $options
    kinds: $kinds
    owner: $owner
    namespace: $namespace
    tag: $tag
    sort: $sort
    descending: $descending
    first: $first
  ) {
    ready
    computing
    time
    ageSeconds
    summary {
      label
      type
      value {
        ...ReportValue
      }
    }
    headline
    notes
    kinds {
      name
      description
      finding
    }
    columns {
      key
      title
      type
    }
    rows {
      kind
      name
      namespace
      reason
      node {
        ...PathNode
        owners
      }
      path {
        ...PathNode
      }
      cells {
        ...ReportValue
      }
    }
    totalCount
    omittedCount
    findingCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}
fragment ReportValue on ReportValue {
  text
  number
  estimated
}`),ic=new F(`
    query TagSettings {
  tagSettings {
    levels
    definitions {
      name
    }
  }
}
    `),ac=new F(`
    query TagPaths($of: NodeRef!, $tag: String) {
  tagged(of: $of, tag: $tag, first: 1000) {
    places {
      node {
        id
      }
      path {
        ...PathNode
      }
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}`),oc=new F(`
    query AwaitTags($of: NodeRef!) {
  tagged(of: $of, first: 1) {
    complete
  }
}
    `),sc=new F(`
    query Flags($of: NodeRef!) {
  flowFlags(of: $of) {
    number
    kind
    from {
      name
    }
    fromColumn
    toColumn
    why
    who
    at
  }
}
    `),cc=new F(`
    mutation FlagFlow($kind: FlowFlagKind!, $from: NodeRef, $to: NodeRef!, $why: String) {
  flagFlow(kind: $kind, from: $from, to: $to, why: $why) {
    version
  }
}
    `),lc=new F(`
    mutation ResolveFlag($number: Int!, $accept: Boolean!) {
  resolveFlag(number: $number, accept: $accept) {
    version
  }
}
    `),uc=new F(`
    query StarterRules {
  tagSettings {
    starterRules {
      ...StarterRule
    }
    suggestionRules {
      ...StarterRule
    }
  }
}
    fragment StarterRule on TagRule {
  name
  tag
  value
  column
  except
  type
  description
}`),dc=new F(`
    query StarterPreview($rules: [TagRuleInput!]!, $suggestionRules: [TagRuleInput!]!) {
  tagSettings {
    rules {
      name
    }
  }
  byRules: tagRuleDryRun(rules: $rules, first: 1000) {
    ...StarterMatches
  }
  suggested: tagRuleDryRun(rules: $suggestionRules, first: 1000) {
    ...StarterMatches
  }
}
    fragment StarterMatches on TagRuleDryRun {
  matches {
    rule
    node {
      id
      region
      namespace
      name
      description
      tags {
        ...TagMark
      }
      ... on Column {
        path
      }
    }
  }
  totalCount
  complete
  gaps {
    region
    reason
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`),fc=new F(`
    mutation DefineStarterTag($tag: String!, $level: String) {
  defineTag(name: $tag, level: $level, why: "personal data") {
    changed
  }
}
    `),pc=new F(`
    mutation DeclareTags($changes: [DeclarationInput!]!) {
  declare(changes: $changes) {
    position
  }
}
    `),mc=new F(`
    mutation SetStarterRules($rules: [TagRuleInput!]!) {
  setTagRules(rules: $rules) {
    changed
  }
}
    `),hc=new F(`
    query Health($of: [ID!]!, $at: DateTime) {
  health(of: $of, at: $at) {
    unhealthy {
      id
      problems {
        ...Problem
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),gc=new F(`
    query RootCause($of: NodeRef!, $symptom: Symptom, $at: DateTime, $first: Int!) {
  rootCause(of: $of, symptom: $symptom, at: $at, first: $first) {
    suspects {
      cause {
        ...Problem
      }
      why: whyPhrases
      hops
      path {
        __typename
        id
      }
      consequences {
        ...Problem
      }
      consequenceCount
    }
    suspectCount
    examined
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),_c=new F(`
    query Runs($of: NodeRef!, $at: DateTime, $first: Int! = 7) {
  runs(of: $of, at: $at, first: $first) {
    next
    due {
      time
      why: whyPhrase
    }
    runs {
      runId
      state
      startedAt
      endedAt
      error
      rows
    }
    writes {
      time
      partitions
      rows
    }
    tests {
      passed
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),vc=new F(`
    query DeadlineList($name: String, $through: NodeRef, $at: DateTime) {
  deadlines(name: $name, through: $through, at: $at) {
    deadlines {
      name
      priority
      at
      timeZone
      why
      declared
      state
      reason: reasonPhrase
      node {
        id
        name
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),yc=new F(`
    query Deadline($name: String!) {
  deadlines(name: $name) {
    deadlines {
      name
      why
      timeZone
      due
      node {
        id
        name
      }
      blame {
        process {
          id
          name
          owners
        }
        error
      }
      criticalPath {
        process {
          id
          name
        }
        state
        error
        start
        finish
        latestFinish
      }
      silent {
        name
      }
      failedTests {
        ...Problem
      }
      owners {
        name
        signed
        signedBy
        tasks {
          process {
            id
            name
          }
          latestFinish
        }
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),bc=new F(`
    mutation SignDeadline($name: String!, $owner: String!) {
  signDeadline(name: $name, owner: $owner) {
    version
  }
}
    `),xc=new F(`
    mutation SetDeadline($name: String!, $of: NodeRef!, $at: String, $timeZone: String!, $priority: String!, $why: String!) {
  setDeadline(
    name: $name
    of: $of
    at: $at
    timeZone: $timeZone
    priority: $priority
    why: $why
  ) {
    version
  }
}
    `),Sc=new F(`
    mutation RemoveDeadline($name: String!) {
  removeDeadline(name: $name) {
    version
  }
}
    `),Cc=new F(`
    query Watches($of: NodeRef!) {
  notificationRules(of: $of) {
    name
    receiver
    upstream
    events
  }
  notificationReceivers {
    name
  }
}
    `),wc=new F(`
    mutation Watch($rule: NotificationRuleInput!) {
  setNotificationRule(rule: $rule) {
    version
  }
}
    `),Tc=new F(`
    mutation Unwatch($name: String!) {
  removeNotificationRule(name: $name) {
    version
  }
}
    `),Ec=new F(`
    query RunLineage($of: NodeRef!, $runId: String!) {
  runLineage(of: $of, runId: $runId, limit: 100) {
    run {
      inputs {
        ...RunData
      }
      outputs {
        ...RunData
      }
    }
    producers {
      writer {
        ...LinkedRun
      }
      through {
        ...RunData
      }
      evidence
    }
    consumers {
      reader {
        ...LinkedRun
        outputs {
          ...RunData
        }
      }
      evidence
    }
    complete
    truncated {
      reason
    }
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment RunData on RunData {
  nodeId
  name
  partitions
  basis
  replacedAt
}
fragment LinkedRun on LineageRun {
  process {
    id
    name
  }
  runId
  state
  startedAt
}`),el=new F(`
    query JobActivity($of: NodeRef!) {
  node(of: $of) {
    __typename
    ... on Process {
      activity
      successor {
        id
        name
      }
      variants {
        reads {
          id
          name
        }
        writes {
          id
          name
        }
        firstSeen
        lastSeen
        intervalSeconds
        activity
      }
    }
  }
}
    `),tl=new F(`
    query Affected($of: NodeRef!, $change: ImpactChange!, $to: String, $dependencies: [DependencyKind!], $scope: [RowCondition!], $asOf: DateTime) {
  impact(
    of: $of
    change: $change
    to: $to
    dependencies: $dependencies
    scope: $scope
    asOf: $asOf
    limit: 10000
  ) {
    root {
      ...NodeSummary
    }
    fixes {
      stage
      node {
        ...NodeSummary
      }
      process {
        processKind: kind
        id
        name
      }
      reason: reasonPhrase
      doubt: doubtPhrase
      owners
      active
      needs {
        ...NeedDetails
      }
    }
    rootUsage {
      reads
      loggedDays
    }
    tracedDays
    affected {
      node {
        ...NodeSummary
      }
      effect
      cause
      owners
      lines {
        number
        text
      }
      activity
      lastRunAt
      reason: reasonPhrase
      doubt: doubtPhrase
      distance
      priority
      process {
        processKind: kind
        id
        name
        owners
      }
      columns {
        path
      }
      usage {
        reads
        loggedDays
      }
    }
    certain
    tests {
      dataStore
      name
      reason: reasonPhrase
      doubt: doubtPhrase
    }
    excluded {
      from {
        name
      }
      to {
        name
      }
      reason
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),nl=new F(`
    query IfDropped($of: NodeRef!, $asOf: DateTime) {
  impact(of: $of, change: DROP, asOf: $asOf, limit: 10000) {
    affected {
      effect
      cause
      activity
      doubt
    }
    tests {
      doubt
    }
    fixes {
      active
    }
    certain
    complete
  }
}
    `),rl=new F(`
    query Backfill($of: NodeRef!, $from: String, $to: String, $dependencies: [DependencyKind!]) {
  backfill(of: [$of], from: $from, to: $to, dependencies: $dependencies) {
    skipped {
      task {
        id
        name
      }
      reason
    }
    steps {
      wave
      task {
        id
        name
      }
      runs {
        from
        to
      }
      sequential
      reason
      unknownWindow
      doubt
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),il=new F(`
    query Needs($of: NodeRef!) {
  needs(of: $of, direction: UPSTREAM) {
    needs {
      ...NeedDetails
      dataStore {
        id
        name
      }
    }
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}`),al=new F(`
    query RegionStates {
  regions {
    name
    healthy
    problem
    position
    lagSeconds
  }
}
    `),ol=new F(`
    query SilentRegions {
  regions {
    name
    healthy
    problem
    sources {
      name
    }
  }
}
    `),sl=new F(`
    query RegionCopies {
  regionCopies {
    copies {
      region
      address
      primary
      connected
      lastContact
      entriesBehind
    }
    gaps {
      region
      reason
    }
  }
}
    `),cl=new F(`
    query Gateways {
  catalog {
    leader
    gateways {
      name
      url
      leads
    }
    cluster {
      problems {
        gateway
        message
      }
    }
  }
}
    `),ll=new F(`
    query DeadLetters($first: Int!) {
  deadLetters(first: $first) {
    letters {
      region
      key
      at
      subject
      reason
    }
    hasMore
    gaps {
      region
      reason
    }
  }
}
    `),ul=new F(`
    mutation ReplayDeadLetter($region: String!, $key: String!) {
  replayDeadLetter(region: $region, key: $key)
}
    `),dl=new F(`
    mutation DropDeadLetter($region: String!, $key: String!) {
  dropDeadLetter(region: $region, key: $key)
}
    `),fl=new F(`
    mutation Retract($source: String, $token: String, $namespace: String, $since: DateTime!, $until: DateTime!, $region: String, $apply: Boolean!, $why: String!) {
  retract(
    source: $source
    token: $token
    namespace: $namespace
    since: $since
    until: $until
    region: $region
    apply: $apply
    why: $why
  ) {
    applied
    reports
    estimated
    added
    changed
    deleted
    caveats
    senders {
      region
      client
      source
      reports
      firstArrival
      lastArrival
    }
    changes {
      effect
      region
      namespace
      name
      details
    }
    gaps {
      region
      reason
    }
  }
}
    `),pl=new F(`
    query Receivers {
  notificationReceivers {
    name
    kind
    pending
    lastSuccess
    lastFailure
  }
  notificationRules {
    name
    of {
      name
    }
    receiver
    upstream
    events
  }
}
    `),ml=new F(`
    query SentAlerts($first: Int!) {
  notifications(first: $first) {
    state
    queuedAt
    attempts
    error
    message {
      ...Alert
    }
  }
  notificationReceivers {
    name
    lastError
  }
}
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}`),hl=new F(`
    query AlertPreview($name: String, $rule: NotificationRuleInput) {
  notificationDryRun(name: $name, rule: $rule) {
    totalCount
    messages {
      ...Alert
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}`),gl=new F(`
    query Reads($user: String, $of: NodeRef, $tag: String, $from: DateTime, $first: Int!) {
  reads(user: $user, of: $of, tag: $tag, from: $from, first: $first) {
    from
    next
    readers {
      user
      dataStore {
        ...ReadStore
      }
      tags
      reads
      lastRead
    }
    reads {
      time
      user
      dataStore {
        ...ReadStore
      }
      through
      columns
      allColumnsKnown
      statement
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment ReadStore on ReportedName {
  id
  region
  namespace
  name
}`),_l=new F(`
    query SearchColumns($text: String!, $tag: String, $owner: String, $type: String, $region: String) {
  search(
    query: $text
    kinds: [DATASTORE]
    tag: $tag
    owner: $owner
    type: $type
    region: $region
    first: 20
  ) {
    nodes {
      ...NodeSummary
      ... on DataStore {
        columns(first: 1000, nested: true) {
          nodes {
            id
            path
          }
        }
      }
    }
    pageInfo {
      hasNextPage
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),vl=new F(`
    query Find($of: NodeRef!) {
  node(of: $of) {
    ...NodeSummary
    ... on Column {
      dataStore {
        id
      }
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),yl=new F(`
    query Lineage($of: NodeRef!, $direction: Direction!, $depth: Int!, $limit: Int!, $asOf: DateTime, $unimportant: Boolean!, $skipUnseen: Boolean!, $columns: Int! = 200) {
  lineage(
    of: $of
    direction: $direction
    depth: $depth
    limit: $limit
    asOf: $asOf
    filter: {showUnimportant: $unimportant, skipUnseen: $skipUnseen}
  ) {
    root {
      id
    }
    nodes {
      upstream
      downstream
      node {
        ...NodeSummary
        ... on DataStore {
          columns(first: $columns, nested: true) {
            totalCount
            nodes {
              id
              path
              type
              restricted
              tags {
                ...TagMark
              }
            }
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      activity
      lastRunAt
      crossRegion
      viaGlobal
      probe
      sources {
        origin
        provisional
        process {
          id
          region
          namespace
          name
          restricted
          processKind: kind
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
      after
    }
    gaps {
      region
      reason
    }
    hidden {
      temporary
      unimportant
      filtered
      unseen
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),bl=new F(`
    query ColumnLineage($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!], $unimportant: Boolean!, $skipUnseen: Boolean!) {
  lineage(
    of: $of
    granularity: COLUMN
    depth: 100
    limit: 2000
    asOf: $asOf
    dependencies: $dependencies
    filter: {showUnimportant: $unimportant, skipUnseen: $skipUnseen}
  ) {
    hidden {
      unimportant
      unseen
    }
    nodes {
      upstream
      downstream
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            ...NodeSummary
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      activity
      lastRunAt
      probe
      sources {
        origin
        provisional
        expression
        process {
          id
          region
          namespace
          name
          restricted
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),xl=new F(`
    query Overview($by: GroupBy!, $open: [ID!]!) {
  overview(by: $by, open: $open) {
    groups {
      id
      name
      region
      platform
      namespace
      path
      count
      open
    }
    dataStores {
      ...NodeSummary
    }
    flows {
      from
      to
      count
    }
    complete
    gaps {
      region
      reason
    }
  }
  regions {
    name
    healthy
    problem
    lagSeconds
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Sl=new F(`
    query RecentChanges($first: Int!, $meaningful: Boolean!) {
  recentChanges(first: $first, meaningful: $meaningful) {
    changes {
      time
      kind
      cosmetic
      others
      node {
        ...NodeSummary
        ... on Process {
          writes {
            name
            storeKind: kind
            restricted
          }
        }
      }
    }
    gaps {
      region
      reason
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),Cl=new F(`
    query Details($of: NodeRef!) {
  node(of: $of) {
    ...NodeDetails
    ... on DataStore {
      columns(first: 10000, nested: true) {
        totalCount
        nodes {
          id
          path
          type
          description
          restricted
          tags {
            ...TagMark
          }
        }
      }
    }
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
      producers {
        owners
      }
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    source {
      text
      language
    }
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}`),wl=new F(`
    query SqlOfColumn($of: NodeRef!, $depth: Int!, $limit: Int!) {
  sqlChain(of: $of, depth: $depth, limit: $limit) {
    steps {
      process {
        id
        name
        processKind: kind
      }
      dataStore {
        id
      }
      column
      sql
      formulas {
        name
        expression
      }
      dialect
      assumes
      distance
      line
      conditions {
        kind
        text
        query
        block
        line
        onPath
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    `),Tl=new F(`
    query Upstream($of: NodeRef!, $granularity: Granularity!, $asOf: DateTime, $unimportant: Boolean!, $skipUnseen: Boolean!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: $granularity
    depth: 1000
    limit: 10000
    asOf: $asOf
    filter: {showUnimportant: $unimportant, skipUnseen: $skipUnseen}
  ) {
    hidden {
      unimportant
      unseen
    }
    root {
      ...NodeSummary
    }
    nodes {
      distance
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            storeKind: kind
          }
        }
      }
    }
    edges {
      from
      to
      probe
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),El=new F(`
    query Paths($from: NodeRef!, $to: NodeRef!, $asOf: DateTime) {
  paths(from: $from, to: $to, asOf: $asOf, maxDepth: 100, first: 20) {
    paths
    nodes {
      ...NodeSummary
      ... on DataStore {
        columns(first: 200, nested: true) {
          totalCount
          nodes {
            id
            path
            type
            restricted
            tags {
              ...TagMark
            }
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),eu=new F(`
    query Destinations($of: NodeRef!, $granularity: Granularity!, $kinds: [String!]!, $asOf: DateTime, $unimportant: Boolean!, $skipUnseen: Boolean!) {
  lineage(
    of: $of
    direction: DOWNSTREAM
    granularity: $granularity
    depth: 100
    limit: 1000
    asOf: $asOf
    filter: {dataStoreKinds: $kinds, showUnimportant: $unimportant, skipUnseen: $skipUnseen}
  ) {
    nodes {
      node {
        __typename
        id
        ...Destination
        ... on Column {
          path
          dataStore {
            ...Destination
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      probe
    }
    hidden {
      unseen
    }
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Destination on DataStore {
  id
  namespace
  name
  kind
  owners
  url
  producers {
    owners
  }
}`),tu=new F(`
    query Usage($of: NodeRef!) {
  usage(of: $of) {
    from
    logged
    reads
    readsOfUnknownColumns
    users
    lastRead
    traced {
      ...NeedDetails
      other: node {
        id
        name
      }
    }
    days {
      day
      reads
    }
    columns {
      path
      reads
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}`);new F(`
    query SiteFolder($kind: NodeKind!, $path: [String!]!, $after: String) {
  browse(kind: $kind, path: $path, first: 1000, after: $after) {
    nodes {
      name
      count
      node {
        ...Listed
      }
    }
    pageInfo {
      hasNextPage
      endCursor
    }
    doubts {
      kind
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new F(`
    query SiteNode($of: NodeRef!) {
  columns: node(of: $of) {
    ... on DataStore {
      columns(first: 10000, nested: true) {
        nodes {
          id
          path
          type
          description
          tags {
            ...TagMark
          }
        }
      }
    }
  }
  node(of: $of) {
    ...NodeDetails
    ...Reporters
    facets
    ... on DataStore {
      tests {
        ...Defined
      }
    }
  }
  tablesUp: lineage(of: $of, direction: UPSTREAM, depth: 1, limit: 10000) {
    ...Hop
    ...Distances
  }
  tablesDown: lineage(of: $of, direction: DOWNSTREAM, depth: 1, limit: 10000) {
    ...Hop
    ...Distances
  }
  columnsUp: lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 1
    limit: 10000
  ) {
    ...Hop
  }
  columnsDown: lineage(
    of: $of
    direction: DOWNSTREAM
    granularity: COLUMN
    depth: 1
    limit: 10000
  ) {
    ...Hop
  }
}
    fragment Defined on DefinedTest {
  name
  kind
  column
  columns
  arguments {
    name
    value
  }
  sql
}
fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}
fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
      producers {
        owners
      }
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    source {
      text
      language
    }
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}
fragment Distances on Lineage {
  nodes {
    distance
    node {
      id
    }
  }
}
fragment Hop on Lineage {
  edges {
    from
    to
    kinds
    coarse
    activity
    lastRunAt
    sources {
      kinds
      origin
      provisional
      expression
      process {
        region
        namespace
        restricted
        id
      }
    }
  }
  complete
  doubts {
    ...Doubt
  }
  hidden {
    temporary
  }
}`);var nu=new F(`
    query Sources {
  regions {
    name
    sources {
      name
      kind
      description
      pulled
      lastAttempt
      lastSuccess
      error
      items
      problemCount
      problems {
        where
        line
        reason
      }
    }
  }
}
    `),ru=new F(`
    query Facets($of: NodeRef!) {
  node(of: $of) {
    facets
  }
}
    `),iu=(e,t)=>({browse:e,folder:t.map(e=>encodeURIComponent(e)||`/`)}),au=({folder:e})=>e.map(e=>{try{return e===`/`?``:decodeURIComponent(e)}catch{return e}}),ou=(e,t)=>t.every((t,n)=>e[n]===t);function I({namespace:e,name:t},n=``){return[e,...(n||t).split(n||t.includes(`/`)?`/`:`.`).filter(Boolean).slice(0,-1)]}var su=(e=[])=>e.some(e=>e.kind===`PENDING`)?5e3:6e4,cu=[`IDENTITY`,`TRANSFORMATION`,`AGGREGATION`,`CONDITIONAL`],lu=({kinds:e})=>e.filter(e=>cu.includes(e)).join()===`IDENTITY`,uu=(e,t)=>`${e} ${t}`;function du(e,t){let n={nodes:new Map,edges:new Map,before:new Map,after:new Map,starts:new Set,temporary:0,unimportant:0,unseen:0},r=(e,t,n)=>{let r=e.get(t);r?r.add(n):e.set(t,new Set([n]))};for(let i of e){for(let{node:e,upstream:r,downstream:a}of i.nodes)n.nodes.set(e.id,e),i.root.id===t&&e.__typename===`DataStore`&&(r??a)===0&&n.starts.add(e.id);for(let e of i.edges)n.edges.set(uu(e.from,e.to),e),r(n.after,e.from,e.to),r(n.before,e.to,e.from);n.temporary=Math.max(n.temporary,i.hidden.temporary)}for(let t of[`unimportant`,`unseen`]){let[r=0,i=0,...a]=e.map(e=>e.hidden[t]);n[t]=Math.max(r+i,...a)}return n}function fu(e,t,n){let r=new Map(n.map(e=>[uu(e.from,e.to),e.probe])),i=(e,t)=>({from:e,to:t,kinds:[],coarse:!1,activity:`ACTIVE`,lastRunAt:null,crossRegion:!1,viaGlobal:null,sources:[],probe:r.get(uu(e,t))??null});return du(e.map(e=>({root:{__typename:`DataStore`,id:t},nodes:e.nodes.map(e=>({node:e,upstream:e.id===t?0:null,downstream:null})),edges:e.paths.flatMap(e=>e.slice(1).map((t,n)=>i(e[n],t))),complete:e.complete,doubts:e.doubts,truncated:null,gaps:e.gaps,hidden:{temporary:0,unimportant:0,filtered:0,unseen:0}})),t)}var pu=e=>e.length>22,mu=e=>e.replace(/^[a-z0-9+-]+:\/\//i,``);function hu(e,t,n=1/0,r){let i=new Map(Array.from(t,e=>[e,0]));for(let[t,a]of i)if(a<n)for(let n of e.get(t)??[])i.has(n)||r&&!r(n)||i.set(n,a+1);return i}var gu=/^(.+) \((?:dashboard|chart|metric)(?: .+)?\)$/;function _u(e){let t=gu.exec(e)?.[1];if(t)return[``,t];if(/[ {]/.test(e)||e.startsWith(`/`)&&e.split(`/`).length<3)return[``,e];let n=e.includes(`/`)?e.lastIndexOf(`/`):e.lastIndexOf(`.`);return n>0&&n<e.length-1?[e.slice(0,n+1),e.slice(n+1)]:[``,e]}function vu(e){let[t,n]=_u(e);return t.split(t.endsWith(`/`)?/(?<=.\/)/:/(?<=\.)/).at(-1)+n}var yu=e=>e.__typename===`Column`&&!(e.restricted&&e.name===e.path)?`${e.name}#${e.path}`:e.name,bu=e=>e.__typename===`DataStore`?e.storeKind:e.__typename===`Process`?e.processKind:`COLUMN`,xu=e=>e&&e.__typename!==`Column`&&e.environment||``,Su=e=>e.restricted?`RESTRICTED`:bu(e);function Cu(e,t){let n=new Map;for(let r of e){let e=t(r);n.get(e)?.push(r)||n.set(e,[r])}return n}var wu={id:`skipped-fields`,kind:`INCOMPLETE_ANSWER`,summary:`a static site does not follow lineage between a column and its fields`,remedy:`Run headwater scan without --html to see this lineage.`};wu.id,wu.summary,wu.remedy;var Tu=e=>/[/ ]/.test(e)?` › `:`.`,Eu=(e,t)=>t?e+Tu(e)+t:e,L=({name:e,path:t,restricted:n})=>vu(e)+(!t||n&&e===t?``:Tu(e)+t);function ed({name:e,namespace:t,region:n},r){let i=vu(e);return[e.endsWith(i)?e.slice(0,-i.length).replace(/[./]$/,``):``,mu(t),r&&n||``]}function td(e,t){let[n=[],...r]=e.map(t),i=n.map((e,t)=>r.every(n=>n[t]===e)),a=(e,t)=>e.filter((e,n)=>e&&i[n]===t).join(` · `);return{shared:a(n,!0),own:e=>a(t(e),!1)}}var nd=e=>(e??``).slice(0,400).replace(/^ {0,3}(#{1,6}|>|[-*+]) +/gm,``).replace(/!?\[([^\]]*)\]\([^)]*\)/g,`$1`).replace(/(?<![\w*])(\*{1,2}|__)(\S(?:.*?\S)??)\1(?![\w*])/g,`$2`).replaceAll("`",``).replace(/\s+/g,` `).trim(),rd=`[withheld]`,id=/restricted-[0-9a-f]{16}(?:#restricted-[0-9a-f]{16})?/g,ad=new Set([`evidence`,`reason`,`doubt`]);function od(e,t){return!e.includes(`restricted-`)&&!e.includes(`[withheld]`)?JSON.parse(e):JSON.parse(e,(e,n)=>{if(typeof n!=`string`)return n;if(n===`[withheld]`)return e===`name`||e===`who`?t.restricted:t.withheld;let r=n.replace(id,t.restricted);return ad.has(e)?r.replaceAll(rd,t.withheld):r})}var sd=`modulepreload`,cd=function(e,t){return new URL(e,t).href},ld={},ud={},dd=function(e){return e.pathname.endsWith(`.css`)},fd=function(e,t,n){if(t in e)return e[t];let r=n();if(!r){e[t]=void 0;return}let i=r.then(()=>{e[t]=void 0},n=>{throw delete e[t],n});return e[t]=i,i},pd=function(e,t,n){let r=Promise.resolve();if(t&&t.length>0){let e,i=document.querySelector(`meta[property=csp-nonce]`),a=i?.nonce||i?.getAttribute(`nonce`);r=function(e){return Promise.all(e.map(e=>Promise.resolve(e).then(e=>({status:`fulfilled`,value:e}),e=>({status:`rejected`,reason:e}))))}(t.map(t=>{var r;t=cd(t,n);let i=(r=t,import.meta.resolve?new URL(import.meta.resolve(r)):new URL(r,import.meta.url)),o=dd(i);return fd(ld,i.href,()=>{if(e===void 0){e={all:new Set,styles:new Set};let t=document.getElementsByTagName(`link`);for(let n=t.length-1;n>=0;n--){let r=t[n];e.all.add(r.href),r.rel===`stylesheet`&&e.styles.add(r.href)}}let t=o?e.styles:e.all,n=o?ud[i.href]:void 0;if(!n&&t.has(i.href))return;let r=document.createElement(`link`);if(r.rel=o?`stylesheet`:sd,o||(r.as=`script`),r.crossOrigin=``,r.href=i.href,a&&r.setAttribute(`nonce`,a),n&&delete ud[i.href],n?.isConnected?n.replaceWith(r):document.head.appendChild(r),o)return new Promise((e,t)=>{let n=a=>{r.removeEventListener(`load`,n),r.removeEventListener(`error`,n),a.type===`error`?(ud[i.href]=r,t(Error(`Unable to preload CSS for ${i}`))):e(a)};r.addEventListener(`load`,n),r.addEventListener(`error`,n)})})}).filter(e=>e!==void 0))}function i(e){let t=new Event(`vite:preloadError`,{cancelable:!0});if(t.payload=e,window.dispatchEvent(t),!t.defaultPrevented)throw e}return r.then(t=>{for(let e of t||[])e.status===`rejected`&&i(e.reason);return e().catch(i)})},md=async function(){return uo===`ja`?(await pd(async()=>{let{default:e}=await import(`./ja-laj5l2vW.js`);return{default:e}},[],import.meta.url)).default:uo===`zh`?(await pd(async()=>{let{default:e}=await import(`./zh-CDypkr0k.js`);return{default:e}},[],import.meta.url)).default:{}}().catch(()=>({}));function hd(e,t,n){if(typeof e==`string`)return e.replaceAll(rd,()=>P(`withheld`));if(`parts`in e)return e.parts.map(e=>hd(e,t,n)).join(``);let r=(e.values??[]).map(e=>hd(e,t,n)),[i=``,a=``]=r;switch(e.kind){case`NAME`:case`COLUMN`:return L({name:i,path:a,restricted:i===P(`restricted`)});case`TIME`:return go(a);case`TIME_OF_DAY`:return yo(a);case`IN_LINE`:case`IN_COMPILED_LINE`:if(n)return i}return(t[e.kind]??e.english).replace(/\{(\d)\}/g,(e,t)=>r[Number(t)]??``)}async function gd(e){let t=await md,n=e=>{for(let r in e){let i=e[r];typeof i==`object`&&i&&r!==`facets`&&(`english`in i||`parts`in i?e[r]=hd(i,t,Array.isArray(e.lines)&&e.lines.length>0):n(i))}};return n({answer:e}),e}var _d=e=>e instanceof as&&e.code===`FORBIDDEN`,vd=e=>e===P(`withheld`),yd={url:`graphql`,headers:()=>ns().then(So),offline:P(`offline`)},bd=f.createContext(yd);async function xd(e,t,n,r=yd){let i=await r.headers(),a;try{a=await fetch(r.url,{method:`POST`,signal:n??null,headers:{"Content-Type":`application/json`,...i},body:JSON.stringify({query:e,variables:t})})}catch(e){throw n?.aborted?e:new as(`OFFLINE`,r.offline)}let o={restricted:P(`restricted`),withheld:P(`withheld`)},s=await a.text().then(e=>od(e.replace(Sd,`$1`),o)).catch(()=>null);await gd(s?.data);let c=s?.errors?.[0];if(s?.data&&(!c||Object.values(s.data).some(e=>e!==null)))return{...s.data,...c&&{warning:c.message}};throw c?new as(c.extensions?.code??`INTERNAL`,c.message):a.status===403?new as(`FORBIDDEN`,`HTTP 403`):new as(a.status===401?`UNAUTHENTICATED`:`OFFLINE`,`${P(`offline`)} (HTTP ${a.status})`)}var Sd=/("(?:id|from|to)":"[\w-]{22,32})@[^"]*/g,Cd={OFFLINE:2,UNAVAILABLE:1,OVERLOADED:2,TIMEOUT:2},wd=new wt({defaultOptions:{queries:{staleTime:3e4,networkMode:`always`,retry:(e,t)=>t instanceof as&&e<(Cd[t.code]??0)}}}),Td=e=>void e.cancelQueries().then(()=>e.invalidateQueries());function R(e,t,n={}){let r=n.refresh??!1,i=f.useContext(bd);return sn({queryKey:[String(e),t],queryFn:({signal:n})=>xd(e,t,n,i),enabled:(n.enabled??!0)&&!0,refetchInterval:e=>typeof r==`function`?r(e.state.data):r,...typeof r==`number`&&{staleTime:2e3},...n.retry===!1&&{retry:!1},...n.keep&&{placeholderData:_e}})}var Ed=()=>history.state??{},ef=(e,t)=>history.replaceState({...Ed(),[e]:t},``),tf=()=>document.querySelector(`.pane, main.list`);function nf(e,t){let[n,r]=f.useState();return[n?.key===e?n.value:Ed()[e]??t,t=>{ef(e,t),r({key:e,value:t})}]}var rf=()=>ef(`scroll`,tf()?.scrollTop??0);function af(){let e=Number(Ed().scroll);if(!e)return;let t=()=>tf()?.scrollTo({top:e}),[n,r]=[new MutationObserver(t),new AbortController],i=()=>{n.disconnect(),r.abort()};n.observe(document.body,{childList:!0,subtree:!0});for(let e of[`wheel`,`pointerdown`,`keydown`,`click`,`popstate`])addEventListener(e,i,{signal:r.signal});t()}function of(e){document.activeElement===document.body&&e?.focus({preventScroll:!0})}var sf={of:``,selected:``,process:``,up:1,down:1,grown:[],path:``,open:[],hidden:[],pinned:[],by:``,at:``,compare:!1,direct:!0,whole:!1,table:``,unimportant:!1,inactive:!1,unseen:!1,possible:!1,production:!1,change:`DATA`,rows:``,newType:``,selectOnly:!1,deadline:``,columnUp:-1,columnDown:-1,unfolded:[],allLines:!1,trail:[],report:``,kind:``,owner:``,options:[],sort:``,descending:!1,symptom:``,about:``,tab:``,filter:``,line:``,browse:``,folder:[],find:``,tag:``,unhealthy:!1,incidents:!1,namespace:``,state:``,assignee:``,user:``,days:7,operations:``};function cf(e){let t=new URLSearchParams(e),n={...sf};for(let[e,r]of Object.entries(sf)){let i=t.get(e);i!==null&&(n[e]=Array.isArray(r)?i.split(` `).filter(Boolean):typeof r==`number`?Math.min(1e3,Math.max(0,Number(i)||0)):typeof r==`boolean`?i===`true`:i)}return n}var lf=new Map;function uf(e){let t=new URLSearchParams;for(let[n,r]of Object.entries(e)){let i=sf[n],a=n===`of`||n===`about`?lf.get(e[n]):void 0;String(r)!==String(i)&&t.set(n,a??(Array.isArray(r)?r.join(` `):String(r)))}let n=t.toString();return location.pathname+(n&&`?`+n)}var df=cf(location.search),ff=new Set;function pf(e){df=e;for(let e of ff)e()}window.addEventListener(`popstate`,()=>{pf(cf(location.search)),af()});function mf(e,t,n=sf){let{columnUp:r,columnDown:i,unfolded:a}=t.selected===void 0||t.selected===e.selected?e:n,o=[`of`,`selected`,`process`].some(n=>t[n]!==void 0&&t[n]!==e[n]);return{...e,columnUp:r,columnDown:i,unfolded:a,symptom:o?n.symptom:e.symptom,...t}}function hf(e,t=!1){let n=mf(df,e);t||rf(),history[t?`replaceState`:`pushState`](t?history.state:null,``,uf(n)),pf(n)}var gf=(e,t)=>({of:e,at:new Date(Date.parse(t)-1e3).toISOString().slice(0,19)+`Z`,compare:!0}),_f=(e,t=``,n=!1)=>hf({...sf,of:e,selected:t,pinned:df.pinned,at:df.at,compare:df.compare,direct:df.direct,unimportant:df.unimportant,unseen:df.unseen,production:df.production},n),vf=e=>hf({...sf,deadline:e}),yf=`doubts`,bf=`reads`,xf=e=>({report:bf,selected:e}),Sf=`backfill`,Cf=(e,t=!1)=>hf({...sf,...e},t),wf=e=>uf({...sf,...e}),Tf=e=>Cf({report:e}),Ef=()=>hf({...sf,by:df.by}),ep=()=>f.useSyncExternalStore(e=>(ff.add(e),()=>ff.delete(e)),()=>df);function z({to:e,...t}){return v.jsx(`a`,{...t,href:wf(e),onClick:t=>{t.metaKey||t.ctrlKey||t.shiftKey||t.altKey||(t.preventDefault(),Cf(e))}})}var tp=({id:e,time:t})=>v.jsx(z,{className:`text-link`,to:gf(e,t),children:P(`showChange`)}),np=({finding:{kind:e,node:t,since:n}})=>e.startsWith(`CHANGED_`)&&v.jsx(tp,{id:t.id,time:n}),rp=({processKind:e})=>[`DBT`,`SQLMESH`,`DATAFORM`].includes(e);function ip({job:e,line:t}){let{at:n}=ep();if(!t)return null;let r=P(rp(e)?`compiledLine`:`line`,String(t));return v.jsx(`small`,{className:`line-link`,children:n?r:v.jsx(z,{to:{about:e.id,tab:`sql`,line:String(t)},children:r})})}function ap(e){return[...Cu(e.toSorted((e,t)=>e.rank-t.rank),e=>e.cause.id).values()].map(e=>({...e[0].cause,...e.every(t=>t.remedy===e[0].remedy)&&{remedy:e[0].remedy},doubts:[...new Map(e.map(e=>[e.message,e])).values()]}))}var op=e=>new Set(e.map(e=>e.stableId)).size,sp=[`NOT_CONNECTED`,`INCOMPLETE_ANSWER`];function cp({text:e,causes:t}){let n=t.some(e=>!sp.includes(e.kind));return v.jsxs(`details`,{children:[v.jsx(`summary`,{children:e}),v.jsx(`div`,{tabIndex:0,role:`group`,"aria-label":e,children:t.map(e=>v.jsx(lp,{cause:e,isOnly:t.length===1},e.id))}),n&&v.jsx(`p`,{children:v.jsx(z,{to:{report:`doubts`},children:P(`allDoubts`)})})]})}function lp({cause:{summary:e,remedy:t,doubts:n},isOnly:r}){let i=n.every(e=>e.acceptance),a=n.map(e=>{let n=e.acceptance?e.acceptance.reason:e.remedy!==t&&e.remedy;return v.jsxs(`p`,{children:[e.message,n&&v.jsxs(`em`,{children:[` — `,n]})]},e.message)}),o=!i&&v.jsx(`p`,{children:v.jsx(`em`,{children:t})});return r?v.jsxs(v.Fragment,{children:[o,(i||n.length>1)&&a]}):v.jsxs(`section`,{className:`cause`,children:[n.length===1?a:v.jsxs(`details`,{children:[v.jsx(`summary`,{children:P(`causeCount`,op(n),e)}),a]}),o]})}var up=Object.defineProperty,dp=(e,t)=>up(e,`name`,{value:t,configurable:!0});function fp(e,t){if(typeof e==`function`)return e(t);e!=null&&(e.current=t)}dp(fp,`setRef`);function pp(...e){return t=>{let n=!1,r=e.map(e=>{let r=fp(e,t);return!n&&typeof r==`function`&&(n=!0),r});if(n)return()=>{for(let t=0;t<r.length;t++){let n=r[t];typeof n==`function`?n():fp(e[t],null)}}}}dp(pp,`composeRefs`);function B(...e){return f.useCallback(pp(...e),e)}dp(B,`useComposedRefs`);var V=Object.defineProperty,mp=(e,t)=>V(e,`name`,{value:t,configurable:!0});mp(function(e){return!(!e||{}.toString.call(e)!==`[object Function]`)},`isFunction`);function hp(e){return typeof e==`object`&&!!e&&`then`in e}mp(hp,`isPromiseLike`);var gp=Object.defineProperty,_p=(e,t)=>gp(e,`name`,{value:t,configurable:!0}),vp=f.use,yp=Symbol.for(`react.lazy`);function bp(e){return typeof e==`object`&&!!e&&`$$typeof`in e&&e.$$typeof===yp&&`_payload`in e&&hp(e._payload)}_p(bp,`isLazyComponent`);function xp(e){let t=e;for(;bp(t)&&typeof vp==`function`;)t=vp(t._payload);return t}_p(xp,`useUnwrappedLazy`);var Sp=Object.defineProperty,Cp=(e,t)=>Sp(e,`name`,{value:t,configurable:!0}),wp=f.use;function Tp(e){let t=f.forwardRef((t,n)=>{let{children:r,...i}=t,a=null,o=!1,s=[];r=xp(r),f.Children.forEach(r,e=>{if(rm(e)){o=!0;let t=e,n=`child`in t.props?t.props.child:t.props.children;for(;bp(n)&&typeof wp==`function`;)n=wp(n._payload);a=em(t,n),s.push(a?.props?.children)}else s.push(e)}),a?a=f.cloneElement(a,void 0,s):!o&&f.Children.count(r)===1&&f.isValidElement(r)&&(a=r);let c=a?nm(a):void 0,l=B(n,c);if(!a){if(r||r===0)throw Error(o?om(e):am(e));return r}let u=tm(i,a.props??{});return a.type!==f.Fragment&&(u.ref=n?l:c),f.cloneElement(a,u)});return t.displayName=`${e}.Slot`,t}Cp(Tp,`createSlot`);var Ep=Symbol.for(`radix.slottable`);Cp(function(e){let t=Cp(e=>`child`in e?e.children(e.child):e.children,`Slottable`);return t.displayName=`${e}.Slottable`,t.__radixId=Ep,t},`createSlottable`);var em=Cp((e,t)=>`child`in e.props?f.isValidElement(t)?f.cloneElement(t,void 0,e.props.children(t.props.children)):null:f.isValidElement(t)?t:null,`getSlottableElementFromSlottable`);function tm(e,t){let n={...t};for(let r in t){let i=e[r],a=t[r];/^on[A-Z]/.test(r)?i&&a?n[r]=(...e)=>{let t=a(...e);return i(...e),t}:i&&(n[r]=i):r===`style`?n[r]={...i,...a}:r===`className`?n[r]=[i,a].filter(Boolean).join(` `):r===`aria-describedby`&&(n[r]=im(a,i))}return{...e,...n}}Cp(tm,`mergeProps`);function nm(e){let t=Object.getOwnPropertyDescriptor(e.props,`ref`)?.get,n=t&&`isReactWarning`in t&&t.isReactWarning;return n?e.ref:(t=Object.getOwnPropertyDescriptor(e,`ref`)?.get,(n=t&&`isReactWarning`in t&&t.isReactWarning)?e.props.ref:e.props.ref||e.ref)}Cp(nm,`getElementRef`);function rm(e){return f.isValidElement(e)&&typeof e.type==`function`&&`__radixId`in e.type&&e.type.__radixId===Ep}Cp(rm,`isSlottable`);function im(...e){let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of String(n).trim().split(/\s+/))e&&t.add(e);return t.size>0?Array.from(t).join(` `):void 0}Cp(im,`concatAriaDescribedby`);var am=Cp(e=>`${e} failed to slot onto its children. Expected a single React element child or \`Slottable\`.`,`createSlotError`),om=Cp(e=>`${e} failed to slot onto its \`Slottable\`. Expected \`Slottable\` to receive a single React element child.`,`createSlottableError`),sm=l(io(),1),cm=Object.defineProperty,lm=(e,t)=>cm(e,`name`,{value:t,configurable:!0}),um=[`a`,`button`,`div`,`form`,`h2`,`h3`,`img`,`input`,`label`,`li`,`nav`,`ol`,`p`,`select`,`span`,`svg`,`ul`].reduce((e,t)=>{let n=Tp(`Primitive.${t}`),r=f.forwardRef((e,r)=>{let{asChild:i,...a}=e,o=i?n:t;return typeof window<`u`&&(window[Symbol.for(`radix-ui`)]=!0),v.jsx(o,{...a,ref:r})});return r.displayName=`Primitive.${t}`,{...e,[t]:r}},{});function dm(e,t){e&&sm.flushSync(()=>e.dispatchEvent(t))}lm(dm,`dispatchDiscreteCustomEvent`);var fm=Object.defineProperty,pm=(e,t)=>fm(e,`name`,{value:t,configurable:!0});pm(function(e,t){let n=f.createContext(t);n.displayName=e+`Context`;let r=pm(e=>{let{children:t,...r}=e,i=f.useMemo(()=>r,Object.values(r));return v.jsx(n.Provider,{value:i,children:t})},`Provider`);r.displayName=e+`Provider`;function i(r,i={}){let{optional:a=!1}=i,o=f.useContext(n);if(o)return o;if(t!==void 0)return t;if(!a)throw Error(`\`${r}\` must be used within \`${e}\``)}return pm(i,`useContext`),[r,i]},`createContext`);function mm(e,t=[]){let n=[];function r(t,r){let i=f.createContext(r);i.displayName=t+`Context`;let a=n.length;n=[...n,r];let o=pm(t=>{let{scope:n,children:r,...o}=t,s=n?.[e]?.[a]||i,c=f.useMemo(()=>o,Object.values(o));return v.jsx(s.Provider,{value:c,children:r})},`Provider`);o.displayName=t+`Provider`;function s(n,o,s={}){let{optional:c=!1}=s,l=o?.[e]?.[a]||i,u=f.useContext(l);if(u)return u;if(r!==void 0)return r;if(!c)throw Error(`\`${n}\` must be used within \`${t}\``)}return pm(s,`useContext`),[o,s]}pm(r,`createContext`);let i=pm(()=>{let t=n.map(e=>f.createContext(e));return pm(function(n){let r=n?.[e]||t;return f.useMemo(()=>({[`__scope${e}`]:{...n,[e]:r}}),[n,r])},`useScope`)},`createScope`);return i.scopeName=e,[r,hm(i,...t)]}pm(mm,`createContextScope`);function hm(...e){let t=e[0];if(e.length===1)return t;let n=pm(()=>{let n=e.map(e=>({useScope:e(),scopeName:e.scopeName}));return pm(function(e){let r=n.reduce((t,{useScope:n,scopeName:r})=>{let i=n(e)[`__scope${r}`];return{...t,...i}},{});return f.useMemo(()=>({[`__scope${t.scopeName}`]:r}),[r])},`useComposedScopes`)},`createScope`);return n.scopeName=t.scopeName,n}pm(hm,`composeContextScopes`);var gm=globalThis?.document?f.useLayoutEffect:()=>{},_m=Object.defineProperty,vm=(e,t)=>_m(e,`name`,{value:t,configurable:!0});function ym(e){let t=e+`CollectionProvider`,[n,r]=mm(t),[i,a]=n(t,{collectionRef:{current:null},itemMap:new Map}),o=vm(e=>{let{scope:t,children:n}=e,r=f.useRef(null),a=f.useRef(new Map).current;return v.jsx(i,{scope:t,itemMap:a,collectionRef:r,children:n})},`CollectionProvider`);o.displayName=t;let s=e+`CollectionSlot`,c=Tp(s),l=f.forwardRef((e,t)=>{let{scope:n,children:r}=e,i=B(t,a(s,n).collectionRef);return v.jsx(c,{ref:i,children:r})});l.displayName=s;let u=e+`CollectionItemSlot`,d=`data-radix-collection-item`,p=Tp(u),m=f.forwardRef((e,t)=>{let{scope:n,children:r,...i}=e,o=f.useRef(null),s=B(t,o),c=a(u,n);return f.useEffect(()=>(c.itemMap.set(o,{ref:o,...i}),()=>void c.itemMap.delete(o))),v.jsx(p,{[d]:``,ref:s,children:r})});m.displayName=u;function h(t){let n=a(e+`CollectionConsumer`,t);return f.useCallback(()=>{let e=n.collectionRef.current;if(!e)return[];let t=Array.from(e.querySelectorAll(`[${d}]`));return Array.from(n.itemMap.values()).sort((e,n)=>t.indexOf(e.ref.current)-t.indexOf(n.ref.current))},[n.collectionRef,n.itemMap])}return vm(h,`useCollection`),[{Provider:o,Slot:l,ItemSlot:m},h,r]}vm(ym,`createCollection`);var bm=new WeakMap,xm=class e extends Map{static{vm(this,`OrderedDict`)}#e;constructor(e){super(e),this.#e=[...super.keys()],bm.set(this,!0)}set(e,t){return bm.get(this)&&!this.has(e)&&this.#e.push(e),super.set(e,t),this}insert(e,t,n){let r=this.has(t),i=r?this.size:this.size+1,a=wm(e),o=a>=0?Math.min(a,i-1):Math.max(i+a,0);if(r?this.#e.indexOf(t)===o:o===this.size)return this.set(t,n),this;let s=this.#e.filter(e=>e!==t);s.splice(o,0,t);let c=s.map(e=>[e,e===t?n:this.get(e)]);this.clear();for(let[e,t]of c)this.set(e,t);return this}with(t,n,r){let i=new e(this);return i.insert(t,n,r),i}before(e){let t=this.#e.indexOf(e)-1;if(!(t<0))return this.entryAt(t)}setBefore(e,t,n){let r=this.#e.indexOf(e);if(r===-1)return this;let i=this.#e.indexOf(t),a=i!==-1&&i<r?r-1:r;return this.insert(a,t,n)}after(e){let t=this.#e.indexOf(e);if((t=t===-1||t===this.size-1?-1:t+1)!==-1)return this.entryAt(t)}setAfter(e,t,n){let r=this.#e.indexOf(e);if(r===-1)return this;let i=this.#e.indexOf(t),a=i!==-1&&i<=r?r:r+1;return this.insert(a,t,n)}first(){return this.entryAt(0)}last(){return this.entryAt(-1)}clear(){return this.#e=[],super.clear()}delete(e){let t=super.delete(e);return t&&this.#e.splice(this.#e.indexOf(e),1),t}deleteAt(e){let t=this.keyAt(e);return t!==void 0&&this.delete(t)}at(e){let t=Sm(this.#e,e);if(t!==void 0)return this.get(t)}entryAt(e){let t=Sm(this.#e,e);if(t!==void 0)return[t,this.get(t)]}indexOf(e){return this.#e.indexOf(e)}keyAt(e){return Sm(this.#e,e)}from(e,t){let n=this.indexOf(e);if(n===-1)return;let r=n+t;return r<0&&(r=0),r>=this.size&&(r=this.size-1),this.at(r)}keyFrom(e,t){let n=this.indexOf(e);if(n===-1)return;let r=n+t;return r<0&&(r=0),r>=this.size&&(r=this.size-1),this.keyAt(r)}find(e,t){let n=0;for(let r of this){if(Reflect.apply(e,t,[r,n,this]))return r;n++}}findIndex(e,t){let n=0;for(let r of this){if(Reflect.apply(e,t,[r,n,this]))return n;n++}return-1}filter(t,n){let r=[],i=0;for(let e of this)Reflect.apply(t,n,[e,i,this])&&r.push(e),i++;return new e(r)}map(t,n){let r=[],i=0;for(let e of this)r.push([e[0],Reflect.apply(t,n,[e,i,this])]),i++;return new e(r)}reduce(...e){let[t,n]=e,r=e.length>1;if(!r&&this.size===0)throw TypeError(`Reduce of empty OrderedDict with no initial value`);let i=0,a=n;for(let e of this)a=i===0&&!r?e:Reflect.apply(t,this,[a,e,i,this]),i++;return a}reduceRight(...e){let[t,n]=e,r=e.length>1;if(!r&&this.size===0)throw TypeError(`Reduce of empty OrderedDict with no initial value`);let i=n;for(let e=this.size-1;e>=0;e--){let n=this.entryAt(e);i=e===this.size-1&&!r?n:Reflect.apply(t,this,[i,n,e,this])}return i}sort(e){if(typeof e!=`function`)throw TypeError(`OrderedDict.sort requires a compare function`);let t=[...this.entries()].sort(e);this.clear();for(let[e,n]of t)this.set(e,n);return this}toSorted(t){if(typeof t!=`function`)throw TypeError(`OrderedDict.toSorted requires a compare function`);let n=[...this.entries()].sort(t);return new e(n)}toReversed(){let t=new e;for(let e=this.size-1;e>=0;e--){let n=this.keyAt(e),r=this.get(n);t.set(n,r)}return t}toSpliced(...t){let n=[...this.entries()];return n.splice(...t),new e(n)}slice(t,n){let r=new e;for(let e of this.#e.slice(t,n))r.set(e,this.get(e));return r}every(e,t){let n=0;for(let r of this){if(!Reflect.apply(e,t,[r,n,this]))return!1;n++}return!0}some(e,t){let n=0;for(let r of this){if(Reflect.apply(e,t,[r,n,this]))return!0;n++}return!1}};function Sm(e,t){if(`at`in Array.prototype)return Array.prototype.at.call(e,t);let n=Cm(e,t);return n===-1?void 0:e[n]}vm(Sm,`at`);function Cm(e,t){let n=e.length,r=wm(t),i=r>=0?r:n+r;return i<0||i>=n?-1:i}vm(Cm,`toSafeIndex`);function wm(e){return e!==e||e===0?0:Math.trunc(e)}vm(wm,`toSafeInteger`),vm(function(e){let t=e+`CollectionProvider`,[n,r]=mm(t),[i,a]=n(t);i.displayName=e+`CollectionStableContextProvider`;let[o,s]=n(t);o.displayName=e+`CollectionStatefulContextProvider`;let c=vm(({state:e,...t})=>e?v.jsx(u,{...t,state:e}):v.jsx(l,{...t}),`CollectionProvider`);c.displayName=t;let l=vm(e=>{let t=y();return v.jsx(u,{...e,state:t})},`CollectionInit`);l.displayName=e+`CollectionInit`;let u=vm(e=>{let{scope:t,children:n,state:r}=e,a=f.useRef(null),[s,c]=f.useState(null),l=B(a,c),[u,d]=r,p=f.useRef(new xm),m=f.useCallback(()=>{let e=p.current;return eh(e)||e.sort(th),e},[]);return f.useEffect(()=>{if(!s)return;let e=nh(()=>{d(e=>{let t=e.toSorted(th);return t.some(([t],n)=>e.keyAt(n)!==t)?t:e})});return e.observe(s,{childList:!0,subtree:!0}),()=>{e.disconnect()}},[s,d]),v.jsx(i,{scope:t,collectionElementRef:l,collectionElementRefObject:a,getCollection:m,setCollection:d,registryRef:p,children:v.jsx(o,{scope:t,collectionElement:s,collection:u,children:n})})},`CollectionProviderImpl`);u.displayName=e+`CollectionProviderImpl`;let d=e+`CollectionSlot`,p=Tp(d),m=f.forwardRef((e,t)=>{let{scope:n,children:r}=e,i=B(t,a(d,n).collectionElementRef);return v.jsx(p,{ref:i,children:r})});m.displayName=d;let h=e+`CollectionItemSlot`,g=Tp(h),_=f.forwardRef((e,t)=>{let{scope:n,children:r,...i}=e,o=f.useRef(null),{setCollection:s,registryRef:c}=a(h,n),l=f.useRef(i);Tm(l.current,i)||(l.current=i);let u=l.current,d=B(t,f.useCallback(e=>{let t=c.current;e?t.set(e,{...l.current,element:e}):o.current&&t.delete(o.current)},[c]),o);gm(()=>{let e=o.current,t=c.current;e&&t.has(e)&&t.set(e,{...u,element:e})},[u,c]);let p=f.useRef(null);return f.useEffect(()=>{let e=o.current,t=p.current;((t?.element??null)!==e||e&&t?.itemData!==u)&&(p.current=e?{element:e,itemData:u}:null,s(n=>{let r=new xm(n);return t&&t.element!==e&&r.delete(t.element),e&&r.set(e,{...u,element:e}),r.sort(th)}))}),f.useEffect(()=>()=>{let e=p.current;p.current=null,e&&s(t=>{if(!t.has(e.element))return t;let n=new xm(t);return n.delete(e.element),n})},[s]),v.jsx(g,{"data-radix-collection-item":``,ref:d,children:r})});_.displayName=h;function y(){return f.useState(new xm)}vm(y,`useInitCollection`);function b(t){let{collection:n}=s(e+`CollectionConsumer`,t);return n}vm(b,`useCollection`);function x(t){let{getCollection:n}=a(e+`CollectionConsumer`,t);return n}return vm(x,`useGetCollection`),[{Provider:c,Slot:m,ItemSlot:_},{createCollectionScope:r,useCollection:b,useGetCollection:x,useInitCollection:y}]},`createCollection`);function Tm(e,t){if(e===t)return!0;if(typeof e!=`object`||typeof t!=`object`||e==null||t==null)return!1;let n=Object.keys(e),r=Object.keys(t);if(n.length!==r.length)return!1;for(let r of n)if(!Object.prototype.hasOwnProperty.call(t,r)||e[r]!==t[r])return!1;return!0}vm(Tm,`shallowEqual`);function Em(e,t){return!!(t.compareDocumentPosition(e)&Node.DOCUMENT_POSITION_PRECEDING)}vm(Em,`isElementPreceding`);function eh(e){let t;for(let n of e.keys()){if(t){let e=t.compareDocumentPosition(n);if(!(e&Node.DOCUMENT_POSITION_DISCONNECTED)&&e&Node.DOCUMENT_POSITION_PRECEDING)return!1}t=n}return!0}vm(eh,`isInDocumentOrder`);function th(e,t){return!e[1].element||!t[1].element?0:Em(e[1].element,t[1].element)?-1:1}vm(th,`sortByDocumentPosition`);function nh(e){return new MutationObserver(t=>{for(let n of t)if(n.type===`childList`){e();return}})}vm(nh,`getChildListObserver`);var rh=!!(typeof window<`u`&&window.document&&window.document.createElement),ih=Object.defineProperty,ah=(e,t)=>ih(e,`name`,{value:t,configurable:!0});function oh(e,t,{checkForDefaultPrevented:n=!0}={}){return ah(function(r){if(e?.(r),n===!1||!r||!r.defaultPrevented)return t?.(r)},`handleEvent`)}ah(oh,`composeEventHandlers`),ah(function(e){if(!rh)throw Error(`Cannot access window outside of the DOM`);return e?.ownerDocument?.defaultView??window},`getOwnerWindow`);function sh(e){if(!rh)throw Error(`Cannot access document outside of the DOM`);return e?.ownerDocument??document}ah(sh,`getOwnerDocument`);function ch(e,t=!1){let{activeElement:n}=sh(e);if(!n?.nodeName)return null;if(lh(n)&&n.contentDocument)return ch(n.contentDocument.body,t);if(t){let e=n.getAttribute(`aria-activedescendant`);if(e){let t=sh(n).getElementById(e);if(t)return t}}return n}ah(ch,`getActiveElement`);function lh(e){return e.tagName===`IFRAME`}ah(lh,`isFrame`);var uh=Object.defineProperty,dh=(e,t)=>uh(e,`name`,{value:t,configurable:!0}),fh=f.useEffectEvent,ph=f.useInsertionEffect;function mh(e){if(typeof fh==`function`)return fh(e);let t=f.useRef(()=>{throw Error(`Cannot call an event handler while rendering.`)});return typeof ph==`function`?ph(()=>{t.current=e}):gm(()=>{t.current=e}),f.useMemo(()=>((...e)=>t.current?.(...e)),[])}dh(mh,`useEffectEvent`);var hh=Object.defineProperty,gh=(e,t)=>hh(e,`name`,{value:t,configurable:!0}),_h=f.useInsertionEffect||gm;function vh({prop:e,defaultProp:t,onChange:n=gh(()=>{},`onChange`),caller:r}){let[i,a,o]=yh({defaultProp:t,onChange:n}),s=e!==void 0;return[s?e:i,f.useCallback(t=>{if(s){let n=bh(t)?t(e):t;n!==e&&o.current?.(n)}else a(t)},[s,e,a,o])]}gh(vh,`useControllableState`);function yh({defaultProp:e,onChange:t}){let[n,r]=f.useState(e),i=f.useRef(n),a=f.useRef(t);return _h(()=>{a.current=t},[t]),f.useEffect(()=>{i.current!==n&&(a.current?.(n),i.current=n)},[n,i]),[n,r,a]}gh(yh,`useUncontrolledState`);function bh(e){return typeof e==`function`}gh(bh,`isFunction`);var xh=Symbol(`RADIX:SYNC_STATE`);gh(function(e,t,n,r){let{prop:i,defaultProp:a,onChange:o,caller:s}=t,c=i!==void 0,l=mh(o),u=[{...n,state:a}];r&&u.push(r);let[d,p]=f.useReducer((t,n)=>{if(n.type===xh)return{...t,state:n.state};let r=e(t,n);return c&&!Object.is(r.state,t.state)&&l(r.state),r},...u),m=d.state,h=f.useRef(m);f.useEffect(()=>{h.current!==m&&(h.current=m,c||l(m))},[m,h,c]);let g=f.useMemo(()=>i===void 0?d:{...d,state:i},[d,i]);return f.useEffect(()=>{c&&!Object.is(i,d.state)&&p({type:xh,state:i})},[i,d.state,c]),[g,p]},`useControllableStateReducer`);var Sh=Object.defineProperty,Ch=(e,t)=>Sh(e,`name`,{value:t,configurable:!0});function wh(e,t){let[n,r]=f.useState(e),i=f.useRef(n);return[n,f.useCallback(e=>{let n=t[i.current][e];n!==void 0&&(i.current=n,r(n))},[t])]}Ch(wh,`useStateMachine`);var Th=Ch(e=>{let{present:t,children:n}=e,r=eg(t),i=typeof n==`function`?n({present:r.isPresent}):f.Children.only(n),a=ng(r.ref,ig(i));return typeof n==`function`||r.isPresent?f.cloneElement(i,{ref:a}):null},`Presence`),Eh={mounted:{UNMOUNT:`unmounted`,ANIMATION_OUT:`unmountSuspended`},unmountSuspended:{MOUNT:`mounted`,ANIMATION_END:`unmounted`},unmounted:{MOUNT:`mounted`}};function eg(e){let[t,n]=f.useState(),r=f.useRef(null),i=f.useRef(e),a=f.useRef(`none`),o=f.useRef(void 0),[s,c]=wh(e?`mounted`:`unmounted`,Eh);return f.useEffect(()=>{s===`mounted`?(a.current=o.current??rg(r.current),o.current=void 0):a.current=`none`},[s]),gm(()=>{let t=r.current,n=i.current;if(n!==e){let r=a.current,s=rg(t);e?(o.current=s,c(`MOUNT`)):s===`none`||t?.display===`none`?c(`UNMOUNT`):c(n&&r!==s?`ANIMATION_OUT`:`UNMOUNT`),i.current=e}},[e,c]),gm(()=>{if(t){let e,n=t.ownerDocument.defaultView??window,o=Ch(a=>{let o=rg(r.current).includes(CSS.escape(a.animationName));if(a.target===t&&o&&(c(`ANIMATION_END`),!i.current)){let r=t.style.animationFillMode;t.style.animationFillMode=`forwards`,e=n.setTimeout(()=>{t.style.animationFillMode===`forwards`&&(t.style.animationFillMode=r)})}},`handleAnimationEnd`),s=Ch(e=>{e.target===t&&(a.current=rg(r.current))},`handleAnimationStart`);return t.addEventListener(`animationstart`,s),t.addEventListener(`animationcancel`,o),t.addEventListener(`animationend`,o),()=>{n.clearTimeout(e),t.removeEventListener(`animationstart`,s),t.removeEventListener(`animationcancel`,o),t.removeEventListener(`animationend`,o)}}c(`ANIMATION_END`)},[t,c]),{isPresent:[`mounted`,`unmountSuspended`].includes(s),ref:f.useCallback(e=>{if(e){let t=getComputedStyle(e);r.current=t,o.current=rg(t)}else r.current=null;n(e)},[])}}Ch(eg,`usePresence`);function tg(e,t){if(typeof e==`function`)return e(t);e!=null&&(e.current=t)}Ch(tg,`setRef`);function ng(...e){let t=f.useRef(e);t.current=e;let n=f.useRef([]);return f.useCallback(e=>{if(e===null){let e=n.current;n.current=[];for(let t of e)tg(t,null);return}let r=t.current;n.current=r;let i=!1,a=r.map(t=>{let n=tg(t,e);return!i&&typeof n==`function`&&(i=!0),n});if(i)return()=>{n.current=[];for(let e=0;e<a.length;e++){let t=a[e];typeof t==`function`?t():tg(r[e],null)}}},[])}Ch(ng,`useStableComposedRefs`);function rg(e){return e?.animationName||`none`}Ch(rg,`getAnimationName`);function ig(e){let t=Object.getOwnPropertyDescriptor(e.props,`ref`)?.get,n=t&&`isReactWarning`in t&&t.isReactWarning;return n?e.ref:(t=Object.getOwnPropertyDescriptor(e,`ref`)?.get,(n=t&&`isReactWarning`in t&&t.isReactWarning)?e.props.ref:e.props.ref||e.ref)}Ch(ig,`getElementRef`);var ag=Object.defineProperty,og=(e,t)=>ag(e,`name`,{value:t,configurable:!0}),sg=f.useId,cg=0;function lg(e){let t=sg();return e||`radix-${t}`}og(lg,`useIdModern`);function ug(e){let[t,n]=f.useState(void 0);return gm(()=>{e||n(e=>e??String(cg++))},[e]),e||(t?`radix-${t}`:``)}og(ug,`useIdLegacy`);var dg=typeof sg==`function`?lg:ug,fg=Object.defineProperty,pg=(e,t)=>fg(e,`name`,{value:t,configurable:!0}),mg={LTR:`ltr`,RTL:`rtl`},hg=f.createContext(void 0);function gg(e){let t=f.useContext(hg);return e||t||mg.LTR}pg(gg,`useDirection`);var _g=Object.defineProperty,vg=(e,t)=>_g(e,`name`,{value:t,configurable:!0}),yg=f.useInsertionEffect;function bg(e){let t=f.useRef(e);return typeof yg==`function`?yg(()=>{t.current=e}):gm(()=>{t.current=e}),f.useMemo(()=>((...e)=>t.current?.(...e)),[])}vg(bg,`useCallbackRef`);var xg=Object.defineProperty,Sg=(e,t)=>xg(e,`name`,{value:t,configurable:!0}),Cg=`dismissableLayer.update`,wg=`dismissableLayer.pointerDownOutside`,Tg=`dismissableLayer.focusOutside`,Eg,e_=f.createContext({layers:new Set,layersWithOutsidePointerEventsDisabled:new Set,branches:new Set,dismissableSurfaces:new Set,parentLayerRefs:new WeakMap}),t_=f.createContext(null),n_=f.forwardRef(Sg(function(e,t){let{disableOutsidePointerEvents:n=!1,deferPointerDownOutside:r=!1,onEscapeKeyDown:i,onPointerDownOutside:a,onFocusOutside:o,onInteractOutside:s,onDismiss:c,...l}=e,u=f.useContext(e_),d=f.useContext(t_),[p,m]=f.useState(null),h=f.useRef(null),g=p?.ownerDocument??globalThis?.document,[,_]=f.useState({}),y=B(t,m,h),b=Array.from(u.layers),x=Math.max(-1,...Array.from(u.layersWithOutsidePointerEventsDisabled,e=>b.indexOf(e))),S=p?b.indexOf(p):-1,C=u.layersWithOutsidePointerEventsDisabled.size>0||n,w=S>=x,ee=f.useRef(!1),T=c_(e=>{a?.(e),s?.(e),e.defaultPrevented||c?.()},{ownerDocument:g,deferPointerDownOutside:r,isDeferredPointerDownOutsideRef:ee,dismissableSurfaces:u.dismissableSurfaces,shouldHandlePointerDownOutside:f.useCallback(e=>{if(!(e instanceof Node))return!1;let t=[...u.branches].some(t=>t.contains(e));return w&&!t},[u.branches,w])}),E=f.useRef(!0);f.useEffect(()=>{E.current=!0;let e=window.setTimeout(()=>{E.current=!1},0);return()=>window.clearTimeout(e)},[]);let te=l_(e=>{if(r&&ee.current)return;let t=e.target;[...u.branches].some(e=>e.contains(t))||E.current&&i_(u.parentLayerRefs,d,t)||(o?.(e),s?.(e),e.defaultPrevented||c?.())},g),D=p?S===b.length-1:!1,ne=bg(e=>{e.key===`Escape`&&(e.isComposing||e.keyCode===229||(i?.(e),!e.defaultPrevented&&c&&(e.preventDefault(),c())))});return f.useEffect(()=>{if(D)return g.addEventListener(`keydown`,ne,{capture:!0}),()=>g.removeEventListener(`keydown`,ne,{capture:!0})},[g,D,ne]),f.useEffect(()=>{if(p)return n&&(u.layersWithOutsidePointerEventsDisabled.size===0&&(Eg=g.body.style.pointerEvents,g.body.style.pointerEvents=`none`),u.layersWithOutsidePointerEventsDisabled.add(p)),r_(u,p,d),u_(),()=>{n&&(u.layersWithOutsidePointerEventsDisabled.delete(p),u.layersWithOutsidePointerEventsDisabled.size===0&&(g.body.style.pointerEvents=Eg))}},[p,g,n,u,d]),f.useEffect(()=>()=>{p&&(u.layers.delete(p),u.layersWithOutsidePointerEventsDisabled.delete(p),u.parentLayerRefs.delete(p),u_())},[p,u]),f.useEffect(()=>{let e=Sg(()=>_({}),`handleUpdate`);return document.addEventListener(Cg,e),()=>document.removeEventListener(Cg,e)},[]),v.jsx(t_.Provider,{value:h,children:v.jsx(um.div,{...l,ref:y,style:{pointerEvents:C?w?`auto`:`none`:void 0,...e.style},onFocusCapture:oh(e.onFocusCapture,te.onFocusCapture),onBlurCapture:oh(e.onBlurCapture,te.onBlurCapture),onPointerDownCapture:oh(e.onPointerDownCapture,T.onPointerDownCapture)})})},`DismissableLayer`));function r_(e,t,n){if(n&&e.parentLayerRefs.set(t,n),e.layers.has(t))return;let r=[...e.layers],i=r.findIndex(n=>a_(e.parentLayerRefs,n,t));if(i===-1)e.layers.add(t);else{r.splice(i,0,t),e.layers.clear();for(let t of r)e.layers.add(t)}}Sg(r_,`addLayer`);function i_(e,t,n){let r=t?.current;for(;r;){if(r.contains(n))return!0;r=e.get(r)?.current}return!1}Sg(i_,`isInsideAncestorLayer`);function a_(e,t,n){let r=e.get(t)?.current;for(;r;){if(r===n)return!0;r=e.get(r)?.current}return!1}Sg(a_,`isNestedLayer`);var o_=Sg(()=>{},`NOOP_CLICK_LISTENER_FOR_IOS_SAFARI_TAPS`);Sg(function(){let e=f.useContext(e_),[t,n]=f.useState(null);return f.useEffect(()=>{if(t)return e.dismissableSurfaces.add(t),t.addEventListener(`click`,o_),()=>{e.dismissableSurfaces.delete(t),t.removeEventListener(`click`,o_)}},[t,e.dismissableSurfaces]),n},`useDismissableLayerSurface`);var s_=Sg(()=>!0,`IS_TRUE`);function c_(e,t){let{ownerDocument:n=globalThis?.document,deferPointerDownOutside:r=!1,isDeferredPointerDownOutsideRef:i,dismissableSurfaces:a,shouldHandlePointerDownOutside:o=s_}=t,s=bg(e),c=f.useRef(!1),l=f.useRef(!1),u=f.useRef(new Map),d=f.useRef(e=>{});return f.useEffect(()=>{let e=!0,t=new Set;function f(){l.current=!1,i.current=!1,u.current.clear()}Sg(f,`resetOutsideInteraction`);function p(){return Array.from(u.current.values()).some(Boolean)}Sg(p,`isOutsideInteractionIntercepted`);function m(e){if(!l.current)return;let n=e.target;if(n instanceof Node&&[...a].some(e=>e.contains(n))||u.current.set(e.type,!0),e.type===`click`){let n=window.setTimeout(()=>{t.delete(n),l.current&&d.current(e)},0);t.add(n)}}Sg(m,`handleInteractionCapture`);function h(e){l.current&&u.current.set(e.type,!1)}Sg(h,`handleInteractionBubble`);let g=Sg(t=>{if(t.target&&!c.current){let a=function(){n.removeEventListener(`click`,d.current);let e=p();f(),e||d_(wg,s,m,{discrete:!0})};if(Sg(a,`handleAndDispatchPointerDownOutsideEvent`),!o(t.target)){n.removeEventListener(`click`,d.current),f(),c.current=!1;return}let m={originalEvent:t};l.current=!0,i.current=r&&t.button===0,u.current.clear(),!r||t.button!==0?a():(n.removeEventListener(`click`,d.current),d.current=t=>{t.isTrusted?a():queueMicrotask(()=>{e&&l.current&&a()})},n.addEventListener(`click`,d.current,{once:!0}))}else n.removeEventListener(`click`,d.current),f();c.current=!1},`handlePointerDown`),_=[`pointerup`,`mousedown`,`mouseup`,`touchstart`,`touchend`,`click`];for(let e of _)n.addEventListener(e,m,!0),n.addEventListener(e,h);let v=window.setTimeout(()=>{t.delete(v),n.addEventListener(`pointerdown`,g)},0);return t.add(v),()=>{e=!1,f();for(let e of t)window.clearTimeout(e);n.removeEventListener(`pointerdown`,g),n.removeEventListener(`click`,d.current);for(let e of _)n.removeEventListener(e,m,!0),n.removeEventListener(e,h)}},[n,s,r,i,a,o]),{onPointerDownCapture:Sg(()=>c.current=!0,`onPointerDownCapture`)}}Sg(c_,`usePointerDownOutside`);function l_(e,t=globalThis?.document){let n=bg(e),r=f.useRef(!1),i=f.useRef(null);return f.useEffect(()=>{let e=t.defaultView,a,o=Sg(e=>{e.target&&!r.current&&e.target!==i.current&&d_(Tg,n,{originalEvent:e},{discrete:!1})},`handleFocus`);if(t.addEventListener(`focusin`,o),!e)return()=>{t.removeEventListener(`focusin`,o),i.current=null};let s=Sg(()=>{a!==void 0&&(e.clearTimeout(a),a=void 0),i.current=t.activeElement},`handleWindowBlur`),c=Sg(()=>{a!==void 0&&e.clearTimeout(a),a=e.setTimeout(()=>{i.current=null,a=void 0},0)},`handleWindowFocus`);return e.addEventListener(`blur`,s),e.addEventListener(`focus`,c),()=>{t.removeEventListener(`focusin`,o),e.removeEventListener(`blur`,s),e.removeEventListener(`focus`,c),a!==void 0&&e.clearTimeout(a),i.current=null}},[t,n]),{onFocusCapture:Sg(()=>r.current=!0,`onFocusCapture`),onBlurCapture:Sg(()=>r.current=!1,`onBlurCapture`)}}Sg(l_,`useFocusOutside`);function u_(){let e=new CustomEvent(Cg);document.dispatchEvent(e)}Sg(u_,`dispatchUpdate`);function d_(e,t,n,{discrete:r}){let i=n.originalEvent.target,a=new CustomEvent(e,{bubbles:!1,cancelable:!0,detail:n});t&&i.addEventListener(e,t,{once:!0}),r?dm(i,a):i.dispatchEvent(a)}Sg(d_,`handleAndDispatchCustomEvent`);var f_=Object.defineProperty,H=(e,t)=>f_(e,`name`,{value:t,configurable:!0}),p_=`focusScope.autoFocusOnMount`,m_=`focusScope.autoFocusOnUnmount`,h_={bubbles:!1,cancelable:!0},g_=f.createContext(null);g_.displayName=`ParentFocusScopeContext`;var __=f.forwardRef(H(function(e,t){let{loop:n=!1,trapped:r=!1,branches:i,onMountAutoFocus:a,onUnmountAutoFocus:o,...s}=e,[c,l]=f.useState(null),u=bg(a),d=bg(o),p=f.useRef(null),m=B(t,l),h=f.useRef(i);f.useEffect(()=>{h.current=i});let g=f.useCallback(e=>{if(!e)return!1;if(c?.contains(e))return!0;let t=h.current;return t?t.some(t=>t.contains(e)):!1},[c]),_=f.useRef({paused:!1,pause(){this.paused=!0},resume(){this.paused=!1}}).current,y=f.useContext(g_),b=f.useRef({isMounted:!1,pendingNestedMounts:new Set}).current;f.useEffect(()=>{if(!r)return;let e=!1;function t(){if(!e){e=!0;try{t1(p.current,{select:!0})}finally{e=!1}}}H(t,`restoreFocus`);function n(e){if(_.paused||!c)return;let n=e.target;g(n)?p.current=n:t()}H(n,`handleFocusIn`);function i(e){if(_.paused||!c)return;let n=e.relatedTarget;n!==null&&(g(n)||t())}H(i,`handleFocusOut`);function a(e){if(document.activeElement===document.body&&!g(p.current)){for(let t of e)if(t.removedNodes.length>0){t1(c);return}}}H(a,`handleMutations`),document.addEventListener(`focusin`,n),document.addEventListener(`focusout`,i);let o=new MutationObserver(a);return c&&o.observe(c,{childList:!0,subtree:!0}),()=>{document.removeEventListener(`focusin`,n),document.removeEventListener(`focusout`,i),o.disconnect()}},[r,c,_.paused,g]),f.useEffect(()=>{let e;function t(t){let r=t?t.focusedElementBeforeMount:document.activeElement;c&&(e=n(c,r,!!t)),b.isMounted=!0;for(let e of b.pendingNestedMounts)e({focusedElementBeforeMount:r});b.pendingNestedMounts.clear()}H(t,`mount`);function n(e,t,n){n1.add(_);let r=document.activeElement,i=e.contains(t),a=e.contains(r)?t:r;if(!i){let t=new CustomEvent(p_,h_);e.addEventListener(p_,u),e.dispatchEvent(t),t.defaultPrevented||(S_(a1(w_(e)),{select:!0}),document.activeElement===r&&!e.contains(r)&&t1(e))}let o=e.ownerDocument,s;if(n&&!g(o.activeElement)){n1.remove(_),_.pause();let e=H(()=>{s?.(),_.resume(),n1.add(_)},`activate`),t=H(t=>{g(t.relatedTarget)&&e()},`handleFocusOut`),n=H(t=>{g(t.target)&&e()},`handleFocusIn`);o.addEventListener(`focusout`,t,{capture:!0}),o.addEventListener(`focusin`,n,{capture:!0}),s=H(()=>{o.removeEventListener(`focusout`,t,{capture:!0}),o.removeEventListener(`focusin`,n,{capture:!0}),s=void 0},`stopWaitingForFocus`)}return()=>{s?.(),e.removeEventListener(p_,u);let t=CustomEvent;setTimeout(()=>{let n=new t(m_,h_);e.addEventListener(m_,d),e.dispatchEvent(n),n.defaultPrevented||t1(a??o.body,{select:!0}),e.removeEventListener(m_,d),n1.remove(_)},0)}}return H(n,`mountFocusScope`),y&&!y.isMounted?y.pendingNestedMounts.add(t):t(),()=>{y?.pendingNestedMounts.delete(t),b.isMounted=!1,e?.()}},[c,u,d,_,b,y,g]);let x=f.useCallback(e=>{if(!n&&!r||_.paused||e.nativeEvent.isComposing||e.keyCode===229)return;let t=e.key===`Tab`&&!e.altKey&&!e.ctrlKey&&!e.metaKey,i=document.activeElement;if(t&&i){let t=e.currentTarget,[r,a]=C_(t);r&&a?!e.shiftKey&&i===a?(e.preventDefault(),n&&t1(r,{select:!0})):e.shiftKey&&i===r&&(e.preventDefault(),n&&t1(a,{select:!0})):i===t&&e.preventDefault()}},[n,r,_.paused]);return v.jsx(g_.Provider,{value:b,children:v.jsx(um.div,{tabIndex:-1,...s,ref:m,onKeyDown:x})})},`FocusScope`)),v_=f.createContext(null);function y_({registry:e,children:t}){return e?v.jsx(v_.Provider,{value:e,children:t}):t}H(y_,`FocusScopeBranchProvider`);function b_(){let[e,t]=f.useState([]);return{nodes:e,registry:f.useMemo(()=>({add:H(e=>t(t=>t.includes(e)?t:[...t,e]),`add`),remove:H(e=>t(t=>t.filter(t=>t!==e)),`remove`)}),[])}}H(b_,`useFocusScopeBranchRegistry`);function x_(e){let t=f.useContext(v_);f.useEffect(()=>{if(e&&t)return t.add(e),()=>t.remove(e)},[e,t])}H(x_,`useFocusScopeBranch`);function S_(e,{select:t=!1}={}){let n=document.activeElement;for(let r of e)if(t1(r,{select:t}),document.activeElement!==n)return}H(S_,`focusFirst`);function C_(e){let t=w_(e);return[T_(t,e),T_(t.reverse(),e)]}H(C_,`getTabbableEdges`);function w_(e){let t=[],n=e.ownerDocument.createTreeWalker(e,NodeFilter.SHOW_ELEMENT,{acceptNode:H(e=>{let t=e.tagName===`INPUT`&&e.type===`hidden`;return e.disabled||e.hidden||t?NodeFilter.FILTER_SKIP:e.tabIndex>=0?NodeFilter.FILTER_ACCEPT:NodeFilter.FILTER_SKIP},`acceptNode`)});for(;n.nextNode();)t.push(n.currentNode);return t}H(w_,`getTabbableCandidates`);function T_(e,t){let n=typeof t.checkVisibility==`function`&&t.checkVisibility({checkVisibilityCSS:!0});for(let r of e)if(!(n?!r.checkVisibility({checkVisibilityCSS:!0}):E_(r,{upTo:t})))return r}H(T_,`findVisible`);function E_(e,{upTo:t}){if(getComputedStyle(e).visibility===`hidden`)return!0;for(;e;){if(t!==void 0&&e===t)return!1;if(getComputedStyle(e).display===`none`)return!0;e=e.parentElement}return!1}H(E_,`isHidden`);function e1(e){return e.tagName===`INPUT`&&typeof e.select==`function`}H(e1,`isSelectableInput`);function t1(e,{select:t=!1}={}){if(e&&e.focus){let n=(e.ownerDocument??document).activeElement;e.focus({preventScroll:!0}),e!==n&&e1(e)&&t&&e.select()}}H(t1,`focus`);var n1=r1();function r1(){let e=[];return{add(t){let n=e[0];t!==n&&n?.pause(),e=i1(e,t),e.unshift(t)},remove(t){e=i1(e,t),e[0]?.resume()}}}H(r1,`createFocusScopesStack`);function i1(e,t){let n=[...e],r=n.indexOf(t);return r!==-1&&n.splice(r,1),n}H(i1,`arrayRemove`);function a1(e){return e.filter(e=>e.tagName!==`A`)}H(a1,`removeLinks`);var o1=Object.defineProperty,s1=(e,t)=>o1(e,`name`,{value:t,configurable:!0}),c1=f.createContext(null),l1=f.forwardRef(s1(function(e,t){let{container:n,...r}=e,i=f.useContext(c1),a=f.useContext(u1),o=f.useRef(null),s=B(t,f.useCallback(e=>{o.current?.(),o.current=e&&a?a.register(e):null},[a]));if(!v1())return null;let c=n||i||globalThis?.document?.body||null;return c?sm.createPortal(v.jsx(um.div,{...r,ref:s}),c):null},`Portal`)),u1=f.createContext(null);function d1({registry:e,children:t}){return v.jsx(u1.Provider,{value:e,children:t})}s1(d1,`PortalRegistryProvider`);function f1(){let e=f.useContext(u1),[t]=f.useState(()=>{let t=new Set,n=new Set;return{elements:t,register(r){t.add(r);for(let e of n)p1(e,r);let i=e?.register(r);return()=>{t.delete(r);for(let{cleanups:e}of n)e.get(r)?.(),e.delete(r);i?.()}},subscribe(e){let r={listener:e,cleanups:new Map};n.add(r);for(let e of t)p1(r,e);return()=>{n.delete(r)}}}});return t}s1(f1,`usePortalRegistry`);function p1(e,t){let n=e.listener(t);n&&e.cleanups.set(t,n)}s1(p1,`notifySubscription`);var m1=f.useSyncExternalStore;function h1(){return()=>{}}s1(h1,`subscribe`);function g1(){return m1(h1,()=>!0,()=>!1)}s1(g1,`useIsHydratedModern`);function _1(){let[e,t]=f.useState(!1);return gm(()=>t(!0),[]),e}s1(_1,`useIsHydratedLegacy`);var v1=typeof m1==`function`?g1:_1,y1=Object.defineProperty,b1=(e,t)=>y1(e,`name`,{value:t,configurable:!0}),x1=0,S1=null;b1(function(e){return C1(),e.children},`FocusGuards`);function C1(){f.useEffect(()=>{S1||={start:w1(),end:w1()};let{start:e,end:t}=S1;return document.body.firstElementChild!==e&&document.body.insertAdjacentElement(`afterbegin`,e),document.body.lastElementChild!==t&&document.body.insertAdjacentElement(`beforeend`,t),x1++,()=>{x1===1&&(S1?.start.remove(),S1?.end.remove(),S1=null),x1=Math.max(0,x1-1)}},[])}b1(C1,`useFocusGuards`);function w1(){let e=document.createElement(`span`);return e.setAttribute(`data-radix-focus-guard`,``),e.tabIndex=0,e.style.outline=`none`,e.style.opacity=`0`,e.style.position=`fixed`,e.style.pointerEvents=`none`,e}b1(w1,`createFocusGuard`);var T1=function(){return(T1=Object.assign||function(e){for(var t,n=1,r=arguments.length;n<r;n++)for(var i in t=arguments[n])Object.prototype.hasOwnProperty.call(t,i)&&(e[i]=t[i]);return e}).apply(this,arguments)};function E1(e,t){var n={};for(var r in e)Object.prototype.hasOwnProperty.call(e,r)&&t.indexOf(r)<0&&(n[r]=e[r]);if(e!=null&&typeof Object.getOwnPropertySymbols==`function`)for(var i=0,r=Object.getOwnPropertySymbols(e);i<r.length;i++)t.indexOf(r[i])<0&&Object.prototype.propertyIsEnumerable.call(e,r[i])&&(n[r[i]]=e[r[i]]);return n}function e0(e,t,n){if(n||arguments.length===2)for(var r=0,i=t.length,a;r<i;r++)(a||!(r in t))&&(a||=Array.prototype.slice.call(t,0,r),a[r]=t[r]);return e.concat(a||Array.prototype.slice.call(t))}var t0=`right-scroll-bar-position`,n0=`width-before-scroll-bar`,r0=`with-scroll-bars-hidden`,i0=`--removed-body-scroll-bar-size`;function a0(e,t){return typeof e==`function`?e(t):e&&(e.current=t),e}function o0(e,t){var n=p.useState(function(){return{value:e,callback:t,facade:{get current(){return n.value},set current(e){var t=n.value;t!==e&&(n.value=e,n.callback(e,t))}}}})[0];return n.callback=t,n.facade}var s0=typeof window<`u`?p.useLayoutEffect:p.useEffect,c0=new WeakMap;function l0(e,t){var n=o0(t||null,function(t){return e.forEach(function(e){return a0(e,t)})});return s0(function(){var t=c0.get(n);if(t){var r=new Set(t),i=new Set(e),a=n.current;r.forEach(function(e){i.has(e)||a0(e,null)}),i.forEach(function(e){r.has(e)||a0(e,a)})}c0.set(n,e)},[e]),n}function u0(e){return e}function d0(e,t){t===void 0&&(t=u0);var n=[],r=!1;return{read:function(){if(r)throw Error("Sidecar: could not `read` from an `assigned` medium. `read` could be used only with `useMedium`.");return n.length?n[n.length-1]:e},useMedium:function(e){var i=t(e,r);return n.push(i),function(){n=n.filter(function(e){return e!==i})}},assignSyncMedium:function(e){for(r=!0;n.length;){var t=n;n=[],t.forEach(e)}n={push:function(t){return e(t)},filter:function(){return n}}},assignMedium:function(e){r=!0;var t=[];if(n.length){var i=n;n=[],i.forEach(e),t=n}var a=function(){var n=t;t=[],n.forEach(e)},o=function(){return Promise.resolve().then(a)};o(),n={push:function(e){t.push(e),o()},filter:function(e){return t=t.filter(e),n}}}}}var f0=function(e){var t=e.sideCar,n=E1(e,[`sideCar`]);if(!t)throw Error("Sidecar: please provide `sideCar` property to import the right car");var r=t.read();if(!r)throw Error(`Sidecar medium not found`);return p.createElement(r,T1({},n))};f0.isSideCarExport=!0;var p0=function(e){e===void 0&&(e={});var t=d0(null);return t.options=T1({async:!0,ssr:!1},e),t}(),m0=function(){},h0=p.forwardRef(function(e,t){var n=p.useRef(null),r=p.useState({onScrollCapture:m0,onWheelCapture:m0,onTouchMoveCapture:m0}),i=r[0],a=r[1],o=e.forwardProps,s=e.children,c=e.className,l=e.removeScrollBar,u=e.enabled,d=e.shards,f=e.sideCar,m=e.noRelative,h=e.noIsolation,g=e.inert,_=e.allowPinchZoom,v=e.as,y=v===void 0?`div`:v,b=e.gapMode,x=E1(e,[`forwardProps`,`children`,`className`,`removeScrollBar`,`enabled`,`shards`,`sideCar`,`noRelative`,`noIsolation`,`inert`,`allowPinchZoom`,`as`,`gapMode`]),S=f,C=l0([n,t]),w=T1(T1({},x),i);return p.createElement(p.Fragment,null,u&&p.createElement(S,{sideCar:p0,removeScrollBar:l,shards:d,noRelative:m,noIsolation:h,inert:g,setCallbacks:a,allowPinchZoom:!!_,lockRef:n,gapMode:b}),o?p.cloneElement(p.Children.only(s),T1(T1({},w),{ref:C})):p.createElement(y,T1({},w,{className:c,ref:C}),s))});h0.defaultProps={enabled:!0,removeScrollBar:!0,inert:!1},h0.classNames={fullWidth:n0,zeroRight:t0};var g0=function(){if(typeof __webpack_nonce__<`u`)return __webpack_nonce__};function _0(){if(!document)return null;var e=document.createElement(`style`);e.type=`text/css`;var t=g0();return t&&e.setAttribute(`nonce`,t),e}var v0=function(){var e=0,t=null;return{add:function(n){e==0&&(t=_0())&&(function(e,t){e.styleSheet?e.styleSheet.cssText=t:e.appendChild(document.createTextNode(t))}(t,n),function(e){(document.head||document.getElementsByTagName(`head`)[0]).appendChild(e)}(t)),e++},remove:function(){!--e&&t&&(t.parentNode&&t.parentNode.removeChild(t),t=null)}}},y0=function(){var e=v0();return function(t,n){p.useEffect(function(){return e.add(t),function(){e.remove()}},[t&&n])}},b0=function(){var e=y0();return function(t){return e(t.styles,t.dynamic),null}},x0={left:0,top:0,right:0,gap:0},S0=function(e){return parseInt(e||``,10)||0},C0=function(e){var t=window.getComputedStyle(document.body),n=t[e===`padding`?`paddingLeft`:`marginLeft`],r=t[e===`padding`?`paddingTop`:`marginTop`],i=t[e===`padding`?`paddingRight`:`marginRight`];return[S0(n),S0(r),S0(i)]},w0=function(e){if(e===void 0&&(e=`margin`),typeof window>`u`)return x0;var t=C0(e),n=document.documentElement.clientWidth,r=window.innerWidth;return{left:t[0],top:t[1],right:t[2],gap:Math.max(0,r-n+t[2]-t[0])}},T0=b0(),E0=`data-scroll-locked`,ev=function(e,t,n,r){var i=e.left,a=e.top,o=e.right,s=e.gap;return n===void 0&&(n=`margin`),`
  .${r0} {
   overflow: hidden ${r};
   padding-right: ${s}px ${r};
  }
  body[${E0}] {
    overflow: hidden ${r};
    overscroll-behavior: contain;
    ${[t&&`position: relative ${r};`,n===`margin`&&`
    padding-left: ${i}px;
    padding-top: ${a}px;
    padding-right: ${o}px;
    margin-left:0;
    margin-top:0;
    margin-right: ${s}px ${r};
    `,n===`padding`&&`padding-right: ${s}px ${r};`].filter(Boolean).join(``)}
  }
  
  .${t0} {
    right: ${s}px ${r};
  }
  
  .${n0} {
    margin-right: ${s}px ${r};
  }
  
  .${t0} .${t0} {
    right: 0 ${r};
  }
  
  .${n0} .${n0} {
    margin-right: 0 ${r};
  }
  
  body[${E0}] {
    ${i0}: ${s}px;
  }
`},tv=function(){var e=parseInt(document.body.getAttribute(`data-scroll-locked`)||`0`,10);return isFinite(e)?e:0},nv=function(){p.useEffect(function(){return document.body.setAttribute(E0,(tv()+1).toString()),function(){var e=tv()-1;e<=0?document.body.removeAttribute(E0):document.body.setAttribute(E0,e.toString())}},[])},rv=function(e){var t=e.noRelative,n=e.noImportant,r=e.gapMode,i=r===void 0?`margin`:r;nv();var a=p.useMemo(function(){return w0(i)},[i]);return p.createElement(T0,{styles:ev(a,!t,i,n?``:`!important`)})},U=!1;if(typeof window<`u`)try{var iv=Object.defineProperty({},"passive",{get:function(){return U=!0,!0}});window.addEventListener(`test`,iv,iv),window.removeEventListener(`test`,iv,iv)}catch{U=!1}var av=U?{passive:!1}:!1,ov=function(e){return e.tagName===`TEXTAREA`},sv=function(e,t){if(!(e instanceof Element))return!1;var n=window.getComputedStyle(e);return n[t]!==`hidden`&&!(n.overflowY===n.overflowX&&!ov(e)&&n[t]===`visible`)},cv=function(e){return sv(e,`overflowY`)},lv=function(e){return sv(e,`overflowX`)},uv=function(e,t){var n=t.ownerDocument,r=t;do{if(typeof ShadowRoot<`u`&&r instanceof ShadowRoot&&(r=r.host),pv(e,r)){var i=mv(e,r);if(i[1]>i[2])return!0}r=r.parentNode}while(r&&r!==n.body);return!1},dv=function(e){return[e.scrollTop,e.scrollHeight,e.clientHeight]},fv=function(e){return[e.scrollLeft,e.scrollWidth,e.clientWidth]},pv=function(e,t){return e===`v`?cv(t):lv(t)},mv=function(e,t){return e===`v`?dv(t):fv(t)},hv=function(e,t){return e===`h`&&t===`rtl`?-1:1},gv=function(e,t,n,r,i){var a=hv(e,window.getComputedStyle(t).direction),o=a*r,s=n.target,c=t.contains(s),l=!1,u=o>0,d=0,f=0;do{if(!s)break;var p=mv(e,s),m=p[0],h=p[1]-p[2]-a*m;(m||h)&&pv(e,s)&&(d+=h,f+=m);var g=s.parentNode;s=g&&g.nodeType===Node.DOCUMENT_FRAGMENT_NODE?g.host:g}while(!c&&s!==document.body||c&&(t.contains(s)||t===s));return(u&&(i&&Math.abs(d)<1||!i&&o>d)||!u&&(i&&Math.abs(f)<1||!i&&-o>f))&&(l=!0),l},_v=function(e){return`changedTouches`in e?[e.changedTouches[0].clientX,e.changedTouches[0].clientY]:[0,0]},vv=function(e){return[e.deltaX,e.deltaY]},yv=function(e){return e&&`current`in e?e.current:e},bv=function(e,t){return e[0]===t[0]&&e[1]===t[1]},xv=function(e){return`
  .block-interactivity-${e} {pointer-events: none;}
  .allow-interactivity-${e} {pointer-events: all;}
`},Sv=0,Cv=[],wv=function(e,t){return e.useMedium(t),f0}(p0,function(e){var t=p.useRef([]),n=p.useRef([0,0]),r=p.useRef(),i=p.useState(Sv++)[0],a=p.useState(b0)[0],o=p.useRef(e);p.useEffect(function(){o.current=e},[e]),p.useEffect(function(){if(e.inert){document.body.classList.add(`block-interactivity-${i}`);var t=e0([e.lockRef.current],(e.shards||[]).map(yv),!0).filter(Boolean);return t.forEach(function(e){return e.classList.add(`allow-interactivity-${i}`)}),function(){document.body.classList.remove(`block-interactivity-${i}`),t.forEach(function(e){return e.classList.remove(`allow-interactivity-${i}`)})}}},[e.inert,e.lockRef.current,e.shards]);var s=p.useCallback(function(e,t){if(`touches`in e&&e.touches.length===2||e.type===`wheel`&&e.ctrlKey)return!o.current.allowPinchZoom;var i=_v(e),a=n.current,s=`deltaX`in e?e.deltaX:a[0]-i[0],c=`deltaY`in e?e.deltaY:a[1]-i[1],l,u=e.target,d=Math.abs(s)>Math.abs(c)?`h`:`v`;if(`touches`in e&&d===`h`&&u.type===`range`)return!1;var f=window.getSelection(),p=f&&f.anchorNode;if(p&&(p===u||p.contains(u)))return!1;var m=uv(d,u);if(!m)return!0;if(m?l=d:(l=d===`v`?`h`:`v`,m=uv(d,u)),!m)return!1;if(!r.current&&`changedTouches`in e&&(s||c)&&(r.current=l),!l)return!0;var h=r.current||l;return gv(h,t,e,h===`h`?s:c,!0)},[]),c=p.useCallback(function(e){var n=e;if(Cv.length&&Cv[Cv.length-1]===a){var r=`deltaY`in n?vv(n):_v(n),i=t.current.filter(function(e){return e.name===n.type&&(e.target===n.target||n.target===e.shadowParent)&&bv(e.delta,r)})[0];if(i&&i.should)n.cancelable&&n.preventDefault();else if(!i){var c=(o.current.shards||[]).map(yv).filter(Boolean).filter(function(e){return e.contains(n.target)});(c.length>0?s(n,c[0]):!o.current.noIsolation)&&n.cancelable&&n.preventDefault()}}},[]),l=p.useCallback(function(e,n,r,i){var a={name:e,delta:n,target:r,should:i,shadowParent:function(e){for(var t=null;e!==null;)e instanceof ShadowRoot&&(t=e.host,e=e.host),e=e.parentNode;return t}(r)};t.current.push(a),setTimeout(function(){t.current=t.current.filter(function(e){return e!==a})},1)},[]),u=p.useCallback(function(e){n.current=_v(e),r.current=void 0},[]),d=p.useCallback(function(t){l(t.type,vv(t),t.target,s(t,e.lockRef.current))},[]),f=p.useCallback(function(t){l(t.type,_v(t),t.target,s(t,e.lockRef.current))},[]);p.useEffect(function(){return Cv.push(a),e.setCallbacks({onScrollCapture:d,onWheelCapture:d,onTouchMoveCapture:f}),document.addEventListener(`wheel`,c,av),document.addEventListener(`touchmove`,c,av),document.addEventListener(`touchstart`,u,av),function(){Cv=Cv.filter(function(e){return e!==a}),document.removeEventListener(`wheel`,c,av),document.removeEventListener(`touchmove`,c,av),document.removeEventListener(`touchstart`,u,av)}},[]);var m=e.removeScrollBar,h=e.inert;return p.createElement(p.Fragment,null,h?p.createElement(a,{styles:xv(i)}):null,m?p.createElement(rv,{noRelative:e.noRelative,gapMode:e.gapMode}):null)}),Tv=p.forwardRef(function(e,t){return p.createElement(h0,T1({},e,{ref:t,sideCar:wv}))});Tv.classNames=h0.classNames;var Ev=Object.defineProperty,W=(e,t)=>Ev(e,`name`,{value:t,configurable:!0}),ey=new WeakMap,ty=new WeakMap,ny=0,ry=new Map,iy=new Set([`link`,`meta`,`noscript`,`script`,`style`,`template`]),ay=`[aria-live], [data-radix-aria-hidden-exclude]`,oy=`radix-aria-hidden-exclude-mount`,sy=`radix-aria-hidden-exclude-unmount`;W(function(e){K(e,new Event(oy,{bubbles:!0,composed:!0}))},`notifyExcludedElementMounted`),W(function(e){K(e,new Event(sy,{bubbles:!0,composed:!0}))},`notifyExcludedElementUnmounting`);var cy;function ly(){let e=W((e,t)=>Object.getOwnPropertyDescriptor(e,t).get,`getNativeGetter`);return{nodeType:e(Node.prototype,`nodeType`),parentNode:e(Node.prototype,`parentNode`),parentElement:e(Node.prototype,`parentElement`),isConnected:e(Node.prototype,`isConnected`),contains:Node.prototype.contains,localName:e(Element.prototype,`localName`),firstElementChild:e(Element.prototype,`firstElementChild`),nextElementSibling:e(Element.prototype,`nextElementSibling`),getAttribute:Element.prototype.getAttribute,setAttribute:Element.prototype.setAttribute,removeAttribute:Element.prototype.removeAttribute,querySelectorAll:Element.prototype.querySelectorAll,getElementsByTagName:Element.prototype.getElementsByTagName,addEventListener:EventTarget.prototype.addEventListener,removeEventListener:EventTarget.prototype.removeEventListener,dispatchEvent:EventTarget.prototype.dispatchEvent}}W(ly,`getNativeDomMembers`);function uy(){return cy??=ly()}W(uy,`getNativeDom`);function dy(e){return uy().nodeType.call(e)===Node.ELEMENT_NODE}W(dy,`isElement`);function fy(e){return uy().parentNode.call(e)}W(fy,`getParentNode`);function py(e){return uy().parentElement.call(e)}W(py,`getParentElement`);function my(e){return uy().isConnected.call(e)}W(my,`isConnected`);function hy(e,t){return uy().contains.call(e,t)}W(hy,`contains`);function gy(e){return uy().localName.call(e)}W(gy,`getLocalName`);function _y(e){return dy(e)?uy().firstElementChild.call(e):e.firstElementChild}W(_y,`getFirstElementChild`);function vy(e){return uy().nextElementSibling.call(e)}W(vy,`getNextElementSibling`);function yy(e,t){return uy().getAttribute.call(e,t)}W(yy,`getAttribute`);function by(e,t,n){uy().setAttribute.call(e,t,n)}W(by,`setAttribute`);function xy(e,t){uy().removeAttribute.call(e,t)}W(xy,`removeAttribute`);function Sy(e,t){return dy(e)?uy().querySelectorAll.call(e,t):e.querySelectorAll(t)}W(Sy,`querySelectorAll`);function Cy(e){let t=[],n=W(e=>{`assignedNodes`in e&&typeof e.assignedNodes==`function`&&e.assignedNodes().length>0&&t.push(e)},`addIfRendering`);dy(e)&&gy(e)===`slot`&&n(e);for(let t=_y(e);t!==null;t=vy(t)){gy(t)===`slot`&&n(t);for(let e of uy().getElementsByTagName.call(t,`slot`))n(e)}return t}W(Cy,`getRenderingSlots`);function wy(e,t,n){uy().addEventListener.call(e,t,n)}W(wy,`addEventListener`);function G(e,t,n){uy().removeEventListener.call(e,t,n)}W(G,`removeEventListener`);function K(e,t){uy().dispatchEvent.call(e,t)}W(K,`dispatchEvent`);function q(e){let t=fy(e);return t?uy().nodeType.call(t)===Node.DOCUMENT_FRAGMENT_NODE?t.host?t:null:q(t):null}W(q,`getContainingShadowRoot`);function J(e){return q(e)?.host??null}W(J,`unwrapHost`);function Y(e){return e.composedPath()[0]??e.target}W(Y,`getEventTarget`);function Ty(e){let t=fy(e);return t&&uy().nodeType.call(t)===Node.DOCUMENT_FRAGMENT_NODE?t.host??null:py(e)}W(Ty,`getComposedParentElement`);function Ey(e,t){if(hy(e,t))return t;let n=J(t);return n&&hy(e,n)?n:null}W(Ey,`getCorrectedTarget`);function e2(e,t){let n=new Map;for(let r of t){let t=Ey(e,r);t&&n.set(r,t)}return n}W(e2,`correctTargets`);function t2(e,t,n,r){let i=e2(t,e),a=ry.get(n)??new WeakMap;ry.set(n,a);let o=new Set,s=new WeakSet,c=new Map(i);for(let e of Sy(t,ay))c.set(e,e);let l=new Set;for(let[e,t]of i){if(t===e)continue;s.add(t);let n=q(e);n&&!_(t)&&(l.add(n),m(n))}let u=new Set,d=new Set,f=!1;p(t,c.values());for(let e of l)h(e);return ny++,wy(t,oy,x),wy(t,sy,S),Object.assign(W(()=>{f=!0,G(t,oy,x),G(t,sy,S);for(let e of o)y(e);--ny||(ey=new WeakMap,ty=new WeakMap,ry.clear())},`undo`),{keep(e){return f||C(e),()=>w(e)}});function p(e,t){u=new Set,d=new Set(c.keys());for(let e of t)T(e);E(e),u.clear(),d.clear()}function m(e){s.add(e.host);for(let t of Sy(e,ay))c.has(t)||c.set(t,e.host)}function h(e){let t=Cy(e);for(let n of c.keys())hy(e,n)&&t.push(n);p(e,t)}function g(e,t){return e!==null&&hy(e,t)&&Cy(t).length>0}function _(e){for(let t of c.keys())if(hy(t,e))return!0;return!1}function v(e){let t=yy(e,r),i=r===`inert`?t!==null:t!==null&&t!==`false`,s=(ey.get(e)||0)+1,c=(a.get(e)||0)+1;ey.set(e,s),a.set(e,c),o.add(e),s===1&&i&&ty.set(e,!0),c===1&&by(e,n,`true`),i||by(e,r,`true`)}function y(e){let t=ey.get(e)-1,i=a.get(e)-1;ey.set(e,t),a.set(e,i),o.delete(e),t||(ty.has(e)||xy(e,r),ty.delete(e)),i||xy(e,n)}function b(e){for(let[t,n]of c)if(hy(e,t)||n!==t&&hy(e,n))return!0;return!1}function x(e){C(Y(e))}function S(e){w(Y(e))}function C(e){if(c.has(e))return;let n=Ey(t,e);if(!n)return;let r=null,i=!1,a=e;for(;a;){if(o.has(a)){r=a;break}s.has(a)&&(i=!0),a=ee(a)}if(!r&&!i||(c.set(e,n),n!==e&&s.add(n),!r))return;if(y(r),hy(r,e)){let t=q(r)!==null;p(r,[e,...t?Cy(r):[]]);return}let l=q(e);l&&m(l),p(r,[n]),l&&h(l)}function w(e){let t=c.get(e);if(!t)return;let n=[],r=ee(e);for(;r;)n.push(r),r=ee(r);let i=t===e?null:q(e);queueMicrotask(()=>{if(f||my(e))return;c.delete(e);for(let[e,t]of c)t!==e&&!my(e)&&c.delete(e);let r=null;for(let e of n)if(my(e)){if(b(e)||_(e))break;s.has(e)&&!g(i,e)&&(r=e)}if(!r)return;let a=i!==null&&hy(r,t);for(let e of o)(hy(r,e)||a&&hy(i,e))&&y(e);v(r)})}function ee(e){return fy(e)===t?null:Ty(e)}function T(e){e&&!u.has(e)&&(u.add(e),T(fy(e)))}function E(e){if(e&&!d.has(e)){s.add(e);for(let t=_y(e);t!==null;t=vy(t))if(!iy.has(gy(t))){if(u.has(t))E(t);else try{v(t)}catch{}}}}}W(t2,`applyAttributeToOthers`);function n2(e,t,n=`data-aria-hidden`){return t2(e,t,n,`aria-hidden`)}W(n2,`hideOthers`);function r2(e,t,n=`data-inert-ed`){return t2(e,t,n,`inert`)}W(r2,`inertOthers`);function i2(){return typeof HTMLElement<`u`&&HTMLElement.prototype.hasOwnProperty(`inert`)}W(i2,`supportsInert`),W(function(e,t,n=`data-suppressed`){return(i2()?r2:n2)(e,t,n)},`suppressOthers`);var a2=Object.defineProperty,o2=(e,t)=>a2(e,`name`,{value:t,configurable:!0}),s2=!1;function c2(){let[e,t]=f.useState(s2);return f.useEffect(()=>{s2||(s2=!0,t(!0))},[]),e}o2(c2,`useIsHydrated`);var l2=f.useSyncExternalStore;function u2(){return()=>{}}o2(u2,`subscribe`);function d2(){return l2(u2,()=>!0,()=>!1)}o2(d2,`useIsHydratedModern`);var f2=typeof l2==`function`?d2:c2,p2=Object.defineProperty;function m2(e){let[t,n]=f.useState(void 0);return gm(()=>{if(e){let t=e.offsetWidth,r=e.offsetHeight;n(e=>e&&e.width===t&&e.height===r?e:{width:t,height:r});let i=t,a=r,o=0,s=new ResizeObserver(t=>{if(!Array.isArray(t)||!t.length)return;let r=t[0];window.cancelAnimationFrame(o),o=window.requestAnimationFrame(()=>{let t,o;if(`borderBoxSize`in r){let e=r.borderBoxSize,n=Array.isArray(e)?e[0]:e;t=n.inlineSize,o=n.blockSize}else t=e.offsetWidth,o=e.offsetHeight;(t!==i||o!==a)&&(i=t,a=o,n({width:t,height:o}))})});return s.observe(e,{box:`border-box`}),()=>{window.cancelAnimationFrame(o),s.unobserve(e)}}n(void 0)},[e]),t}((e,t)=>p2(e,`name`,{value:t,configurable:!0}))(m2,`useSize`);var h2=[`top`,`right`,`bottom`,`left`],g2=Math.min,X=Math.max,_2=Math.round,v2=Math.floor,y2=e=>({x:e,y:e}),b2={left:`right`,right:`left`,bottom:`top`,top:`bottom`};function x2(e,t,n){return X(e,g2(t,n))}function S2(e,t){return typeof e==`function`?e(t):e}function C2(e){return e.split(`-`)[0]}function w2(e){return e.split(`-`)[1]}function T2(e){return e===`x`?`y`:`x`}function E2(e){return e===`y`?`height`:`width`}function e4(e){let t=e[0];return t===`t`||t===`b`?`y`:`x`}function t4(e){return T2(e4(e))}function n4(e){return e.includes(`start`)?e.replace(`start`,`end`):e.replace(`end`,`start`)}function r4(e){let t=C2(e);return b2[t]+e.slice(t.length)}function i4(e){return typeof e==`number`?{top:e,right:e,bottom:e,left:e}:{top:e.top??0,right:e.right??0,bottom:e.bottom??0,left:e.left??0}}function a4(e){let{x:t,y:n,width:r,height:i}=e;return{width:r,height:i,top:n,left:t,right:t+r,bottom:n+i,x:t,y:n}}function o4(e,t,n){let{reference:r,floating:i}=e,a=e4(t),o=t4(t),s=E2(a),c=E2(o),l=C2(t),u=w2(t),d=r[c]/2-i[c]/2;return{[a]:l===`top`||l===`left`?r[a]-i[s]:r[a]+r[s],[o]:r[o]+r[c]/2-i[c]/2+(u?d*(u===`end`?1:-1)*(n&&a===`y`?-1:1):0)}}async function s4(e,t){t===void 0&&(t={});let{x:n,y:r,platform:i,rects:a,elements:o,strategy:s}=e,{boundary:c=`clippingAncestors`,rootBoundary:l=`viewport`,elementContext:u=`floating`,altBoundary:d=!1,padding:f=0}=S2(t,e),p=i4(f),m=o[d?u===`floating`?`reference`:`floating`:u],h=a4(await i.getClippingRect({element:await(i.isElement==null?void 0:i.isElement(m))??!0?m:m.contextElement||await(i.getDocumentElement==null?void 0:i.getDocumentElement(o.floating)),boundary:c,rootBoundary:l,strategy:s})),g=u===`floating`?{x:n,y:r,width:a.floating.width,height:a.floating.height}:a.reference,_=await(i.getOffsetParent==null?void 0:i.getOffsetParent(o.floating)),v=a4(i.convertOffsetParentRelativeRectToViewportRelativeRect?await i.convertOffsetParentRelativeRectToViewportRelativeRect({elements:o,rect:g,offsetParent:_,strategy:s}):g),y=g.width?v.width/g.width:0,b=g.height?v.height/g.height:0,x=await(i.isElement==null?void 0:i.isElement(_))&&await(i.getScale==null?void 0:i.getScale(_))||{x:y||b||1,y:b||y||1};return{top:(h.top-v.top+p.top)/x.y,bottom:(v.bottom-h.bottom+p.bottom)/x.y,left:(h.left-v.left+p.left)/x.x,right:(v.right-h.right+p.right)/x.x}}var c4=50,l4=async(e,t,n)=>{let{placement:r=`bottom`,strategy:i=`absolute`,middleware:a=[],platform:o}=n,s=o.detectOverflow?o:{...o,detectOverflow:s4},c=await(o.isRTL==null?void 0:o.isRTL(t)),l=await o.getElementRects({reference:e,floating:t,strategy:i}),{x:u,y:d}=o4(l,r,c),f=r,p=0,m={};for(let n=0;n<a.length;n++){let h=a[n];if(!h)continue;let{name:g,fn:_}=h,{x:v,y,data:b,reset:x}=await _({x:u,y:d,initialPlacement:r,placement:f,strategy:i,middlewareData:m,rects:l,platform:s,elements:{reference:e,floating:t}});u=v??u,d=y??d,m[g]={...m[g],...b},x&&p<c4&&(p++,typeof x==`object`&&(x.placement&&(f=x.placement),x.rects&&(l=x.rects===!0?await o.getElementRects({reference:e,floating:t,strategy:i}):x.rects),{x:u,y:d}=o4(l,f,c)),n=-1)}return{x:u,y:d,placement:f,strategy:i,middlewareData:m}},u4=e=>({name:`arrow`,options:e,async fn(t){let{placement:n,rects:r,platform:i,elements:a,middlewareData:o}=t,{element:s,padding:c=0}=S2(e,t)||{};if(s==null)return{};let l=i4(c),u=t4(n),d=E2(u),f=await i.getDimensions(s),p=u===`y`,m=p?`top`:`left`,h=p?`bottom`:`right`,g=p?`clientHeight`:`clientWidth`,_=r.reference[d]+r.reference[u]-t[u]-r.floating[d],v=t[u]-r.reference[u],y=await(i.getOffsetParent==null?void 0:i.getOffsetParent(s)),b=y?y[g]:0;b&&await(i.isElement==null?void 0:i.isElement(y))||(b=a.floating[g]||r.floating[d]);let x=_/2-v/2,S=b/2-f[d]/2-1,C=g2(l[m],S),w=g2(l[h],S),ee=b-f[d]-w,T=b/2-f[d]/2+x,E=x2(C,T,ee),te=!o.arrow&&w2(n)!=null&&T!==E&&r.reference[d]/2-(T<C?C:w)-f[d]/2<0,D=te?T<C?T-C:T-ee:0;return{[u]:t[u]+D,data:{[u]:E,centerOffset:T-E-D,...te&&{alignmentOffset:D}},reset:te}}}),d4=function(e){return e===void 0&&(e={}),{name:`flip`,options:e,async fn(t){var n,r,i;let{placement:a,middlewareData:o,rects:s,initialPlacement:c,platform:l,elements:u}=t,{mainAxis:d=!0,crossAxis:f=!0,fallbackPlacements:p,fallbackStrategy:m=`bestFit`,fallbackAxisSideDirection:h=`none`,flipAlignment:g=!0,..._}=S2(e,t);if((i=o.arrow)!=null&&i.alignmentOffset)return{};let v=C2(a),y=e4(c),b=C2(c)===c,x=await(l.isRTL==null?void 0:l.isRTL(u.floating)),S=p||(b||!g?[r4(c)]:(n=c,r=r4(n),[n4(n),r,n4(r)])),C=h!==`none`;!p&&C&&S.push(...function(e,t,n,r){let i=w2(e),a=function(e,t,n){return e4(e)===`y`?t===!!n?[`right`,`left`]:[`left`,`right`]:t?[`top`,`bottom`]:[`bottom`,`top`]}(e,n===`start`,r);return i&&(a=a.map(e=>e+`-`+i),t&&(a=a.concat(a.map(n4)))),a}(c,g,h,x));let w=[c,...S],ee=await l.detectOverflow(t,_),T=[],E=o.flip?.overflows||[];if(d&&T.push(ee[v]),f){let e=function(e,t,n){n===void 0&&(n=!1);let r=w2(e),i=t4(e),a=E2(i),o=i===`x`?r===(n?`end`:`start`)?`right`:`left`:r===`start`?`bottom`:`top`;return t.reference[a]>t.floating[a]&&(o=r4(o)),[o,r4(o)]}(a,s,x);T.push(ee[e[0]],ee[e[1]])}if(E=[...E,{placement:a,overflows:T}],!T.every(e=>e<=0)){let e=(o.flip?.index||0)+1,t=w[e];if(t&&(f!==`alignment`||y===e4(t)||E.every(e=>e4(e.placement)!==y||e.overflows[0]>0)))return{data:{index:e,overflows:E},reset:{placement:t}};let n=E.filter(e=>e.overflows[0]<=0).sort((e,t)=>e.overflows[1]-t.overflows[1])[0]?.placement;if(n||(m===`bestFit`?n=E.filter(e=>{let t=e4(e.placement);return!C||t===y||t===`y`}).map(e=>[e.placement,e.overflows.reduce((e,t)=>e+(t>0?t:0),0)]).sort((e,t)=>e[1]-t[1])[0]?.[0]:m===`initialPlacement`&&(n=c)),a!==n)return{reset:{placement:n}}}return{}}}},f4=function(e){return e===void 0&&(e={}),{name:`hide`,options:e,async fn(t){let{rects:n,platform:r}=t,{strategy:i=`referenceHidden`,...a}=S2(e,t),o=i===`escaped`,s=function(e,t){return{top:e.top-t.height,right:e.right-t.width,bottom:e.bottom-t.height,left:e.left-t.width}}(await r.detectOverflow(t,{...a,...o?{altBoundary:!0}:{elementContext:`reference`}}),o?n.floating:n.reference);return{data:{[i+`Offsets`]:s,[i]:function(e){return h2.some(t=>e[t]>=0)}(s)}}}}},p4=new Set([`left`,`top`]);async function m4(e,t){let{placement:n,platform:r,elements:i}=e,a=await(r.isRTL==null?void 0:r.isRTL(i.floating)),o=C2(n),s=w2(n),c=e4(n)===`y`,l=p4.has(o)?-1:1,u=a&&c?-1:1,d=S2(t,e),f,p=0,m;return typeof d==`number`?f=d:(f=d.mainAxis||0,p=d.crossAxis||0,m=d.alignmentAxis),s&&typeof m==`number`&&(p=s===`end`?m*-1:m),c?{x:p*u,y:f*l}:{x:f*l,y:p*u}}var h4=function(e){return e===void 0&&(e=0),{name:`offset`,options:e,async fn(t){var n;let{x:r,y:i,placement:a,middlewareData:o}=t,s=await m4(t,e);return a===o.offset?.placement&&(n=o.arrow)!=null&&n.alignmentOffset?{}:{x:r+s.x,y:i+s.y,data:{...s,placement:a}}}}},g4=function(e){return e===void 0&&(e={}),{name:`shift`,options:e,async fn(t){let{x:n,y:r,placement:i,platform:a}=t,{mainAxis:o=!0,crossAxis:s=!1,limiter:c={fn:e=>{let{x:t,y:n}=e;return{x:t,y:n}}},...l}=S2(e,t),u=await a.detectOverflow(t,l),d=e4(i),f=T2(d),p=t[f],m=t[d],h=(e,t)=>x2(t+u[e===`y`?`top`:`left`],t,t-u[e===`y`?`bottom`:`right`]);o&&(p=h(f,p)),s&&(m=h(d,m));let g=c.fn({...t,[f]:p,[d]:m});return{...g,data:{x:g.x-n,y:g.y-r,enabled:{[f]:o,[d]:s}}}}}},_4=function(e){return e===void 0&&(e={}),{options:e,fn(t){let{placement:n,rects:r,middlewareData:i}=t,{offset:a=0,mainAxis:o=!0,crossAxis:s=!0}=S2(e,t),c=e4(n),l=T2(c),u=t[l],d=t[c],f=S2(a,t),{mainAxis:p=0,crossAxis:m=0}=typeof f==`number`?{mainAxis:f}:f;if(o){let e=l===`y`?`height`:`width`,t=r.reference[l]-r.floating[e]+p,n=r.reference[l]+r.reference[e]-p;u<t?u=t:u>n&&(u=n)}if(s){let e=l===`y`?`width`:`height`,t=p4.has(C2(n)),a=i.offset?.[c]||0,o=r.reference[c]-r.floating[e]+(t?a:m),s=r.reference[c]+r.reference[e]+(t?-m:a);d<o?d=o:d>s&&(d=s)}return{[l]:u,[c]:d}}}},v4=function(e){return e===void 0&&(e={}),{name:`size`,options:e,async fn(t){let{placement:n,rects:r,platform:i,elements:a}=t,{apply:o=()=>{},...s}=S2(e,t),c=await i.detectOverflow(t,s),l=C2(n),u=w2(n),d=e4(n)===`y`,{width:f,height:p}=r.floating,m,h;d?(m=l,h=u===(await(i.isRTL==null?void 0:i.isRTL(a.floating))?`start`:`end`)?`left`:`right`):(h=l,m=u===`end`?`top`:`bottom`);let g=p-c.top-c.bottom,_=f-c.left-c.right,v=g2(p-c[m],g),y=g2(f-c[h],_),b=t.middlewareData.shift,x=!b,S=v,C=y;b!=null&&b.enabled.x&&(C=_),b!=null&&b.enabled.y&&(S=g),x&&!u&&(d?C=f-2*X(c.left,c.right):S=p-2*X(c.top,c.bottom)),await o({...t,availableWidth:C,availableHeight:S});let w=await i.getDimensions(a.floating);return f!==w.width||p!==w.height?{reset:{rects:!0}}:{}}}};function y4(){return typeof window<`u`}function b4(e){return C4(e)?(e.nodeName||``).toLowerCase():`#document`}function x4(e){var t;return(e==null||(t=e.ownerDocument)==null?void 0:t.defaultView)||window}function S4(e){return((C4(e)?e.ownerDocument:e.document)||window.document)?.documentElement}function C4(e){return y4()?e instanceof Node||e instanceof x4(e).Node:!1}function w4(e){return y4()?e instanceof Element||e instanceof x4(e).Element:!1}function T4(e){return y4()?e instanceof HTMLElement||e instanceof x4(e).HTMLElement:!1}function E4(e){return!y4()||typeof ShadowRoot>`u`?!1:e instanceof ShadowRoot||e instanceof x4(e).ShadowRoot}function e3(e){let{overflow:t,overflowX:n,overflowY:r,display:i}=d3(e);return/auto|scroll|overlay|hidden|clip/.test(t+r+n)&&i!==`inline`&&i!==`contents`}function t3(e){return/^(table|td|th)$/.test(b4(e))}var n3=[`:popover-open`,`:modal`];function r3(e){if(typeof e.matches!=`function`)return!1;for(let t=0;t<n3.length;)try{if(e.matches(n3[t]))return!0;t++}catch{n3.splice(t,1)}return!1}var i3=/transform|translate|scale|rotate|perspective|filter/,a3=/paint|layout|strict|content/,o3=e=>!!e&&e!==`none`,s3;function c3(e){let t=w4(e)?d3(e):e;return o3(t.transform)||o3(t.translate)||o3(t.scale)||o3(t.rotate)||o3(t.perspective)||!Z()&&(o3(t.backdropFilter)||o3(t.filter))||i3.test(t.willChange||``)||a3.test(t.contain||``)}function l3(e){let t=p3(e);for(;T4(t)&&!u3(t);){if(c3(t))return t;if(r3(t))return null;t=p3(t)}return null}function Z(){return s3??=typeof CSS<`u`&&CSS.supports&&CSS.supports(`-webkit-backdrop-filter`,`none`)}function u3(e){return/^(html|body|#document)$/.test(b4(e))}function d3(e){return x4(e).getComputedStyle(e)}function f3(e){return w4(e)?{scrollLeft:e.scrollLeft,scrollTop:e.scrollTop}:{scrollLeft:e.scrollX,scrollTop:e.scrollY}}function p3(e){if(b4(e)===`html`)return e;let t=e.assignedSlot||e.parentNode||E4(e)&&e.host||S4(e);return E4(t)?t.host:t}function m3(e){let t=p3(e);return u3(t)?(e.ownerDocument||e).body||S4(e):T4(t)&&e3(t)?t:m3(t)}function h3(e,t,n){t===void 0&&(t=[]),n===void 0&&(n=!0);let r=m3(e),i=r===e.ownerDocument?.body||r===S4(e),a=x4(r);if(i){let e=g3(a);return t.concat(a,a.visualViewport||[],r&&e3(r)?r:[],e&&n?h3(e):[])}return t.concat(r,h3(r,[],n))}function g3(e){return e.parent&&Object.getPrototypeOf(e.parent)?e.frameElement:null}function _3(e){let t=d3(e),n=parseFloat(t.width)||0,r=parseFloat(t.height)||0,i=T4(e),a=i?e.offsetWidth:n,o=i?e.offsetHeight:r,s=_2(n)!==a||_2(r)!==o;return s&&(n=a,r=o),{width:n,height:r,$:s}}function v3(e){return w4(e)?e:e.contextElement}function y3(e){let t=v3(e);if(!T4(t))return y2(1);let n=t.getBoundingClientRect(),{width:r,height:i,$:a}=_3(t),o=(a?_2(n.width):n.width)/r,s=(a?_2(n.height):n.height)/i;return{x:o&&Number.isFinite(o)?o:1,y:s&&Number.isFinite(s)?s:1}}var b3=y2(0);function x3(e){let t=x4(e);return!Z()||!t.visualViewport?b3:{x:t.visualViewport.offsetLeft,y:t.visualViewport.offsetTop}}function S3(e,t,n,r){t===void 0&&(t=!1),n===void 0&&(n=!1);let i=e.getBoundingClientRect(),a=v3(e),o=t&&(!r||w4(r))?y3(r||e):y2(1),s=function(e,t,n){return t===void 0&&(t=!1),!!n&&t&&n===x4(e)}(a,n,r)?x3(a):y2(0),c=(i.left+s.x)/o.x,l=(i.top+s.y)/o.y,u=i.width/o.x,d=i.height/o.y;if(a&&r){let e=x4(a),t=w4(r)?x4(r):r,n=e,i=g3(n);for(;i&&t!==n;){let e=y3(i),t=i.getBoundingClientRect(),r=d3(i),a=t.left+(i.clientLeft+parseFloat(r.paddingLeft))*e.x,o=t.top+(i.clientTop+parseFloat(r.paddingTop))*e.y;c*=e.x,l*=e.y,u*=e.x,d*=e.y,c+=a,l+=o,n=x4(i),i=g3(n)}}return a4({width:u,height:d,x:c,y:l})}function C3(e){return e.currentCSSZoom||1}function w3(e,t){return t===void 0&&(t=e.getBoundingClientRect()),t.left+e.scrollLeft}function T3(e,t){let n=e.getBoundingClientRect();return{x:n.left+t.scrollLeft-w3(e,n),y:n.top+t.scrollTop}}function E3(e){let t=f3(e),n=e.ownerDocument.body||e,r=X(e.scrollWidth,e.clientWidth,n.scrollWidth,n.clientWidth),i=X(e.scrollHeight,e.clientHeight,n.scrollHeight,n.clientHeight),a=-t.scrollLeft+w3(e),o=-t.scrollTop;return d3(n).direction===`rtl`&&(a+=X(e.clientWidth,n.clientWidth)-r),{width:r,height:i,x:a,y:o}}var e6=25;function t6(e,t,n){n===void 0&&(n=`viewport`);let r=n===`layoutViewport`,i=x4(e),a=S4(e),o=i.visualViewport,s=a.clientWidth,c=a.clientHeight,l=0,u=0;if(o){let e=!Z()||t===`fixed`;r?e||(l=-o.offsetLeft,u=-o.offsetTop):(s=o.width,c=o.height,e&&(l=o.offsetLeft,u=o.offsetTop))}let d=w3(a,a.getBoundingClientRect()),f=i.document.compatMode===`BackCompat`?s-a.clientWidth:a.clientWidth-a.offsetWidth*C3(a);if(d<=0&&f>0&&f/C3(a.ownerDocument.body||a)<=e6){let e=d3(a).scrollbarGutter;e&&e!==`auto`&&(s-=f)}return{width:s,height:c,x:l,y:u}}function n6(e,t,n){let r;if(t===`viewport`||t===`layoutViewport`)r=t6(e,n,t);else if(t===`document`)r=E3(S4(e));else if(w4(t))r=function(e,t){let n=S3(e,!0,t===`fixed`),r=n.top+e.clientTop,i=n.left+e.clientLeft,a=y3(e);return{width:e.clientWidth*a.x,height:e.clientHeight*a.y,x:i*a.x,y:r*a.y}}(t,n);else{let n=x3(e);r={x:t.x-n.x,y:t.y-n.y,width:t.width,height:t.height}}return a4(r)}function r6(e,t){let n=t.get(e);if(n)return n;let r=h3(e,[],!1).filter(e=>w4(e)&&!u3(e)),i=null,a=d3(e).position===`fixed`,o=a?p3(e):e;for(;w4(o)&&!u3(o);){let e=d3(o),t=c3(o),n=i?i.position:a?`fixed`:``;if(!t&&(n===`fixed`||n===`absolute`&&e.position===`static`)?r=r.filter(e=>e!==o):i=e,r3(o)){let e=h3(o,[],!1);r=r.filter(t=>!e.includes(t));break}o=p3(o)}return t.set(e,r),r}function i6(e,t,n,r){let i=T4(t),a=S4(t),o=n===`fixed`,s=S3(e,!0,o,t),c={scrollLeft:0,scrollTop:0},l=0,u=0;if((i||!o)&&((b4(t)!==`body`||e3(a))&&(c=f3(t)),i)){let e=S3(t,!0,o,t);l=e.x+t.clientLeft,u=e.y+t.clientTop}i||(l=w3(a));let d=!i&&!o?T3(a,c):y2(0),f=w4(t)?1:C3(r);return{x:(s.left+c.scrollLeft-l-d.x)/f,y:(s.top+c.scrollTop-u-d.y)/f,width:s.width/f,height:s.height/f}}function a6(e){return d3(e).position===`static`}function o6(e,t){if(!T4(e)||d3(e).position===`fixed`)return null;if(t)return t(e);let n=e.offsetParent;return S4(e)===n&&(n=n.ownerDocument.body),n}function s6(e,t){let n=x4(e);if(r3(e))return n;if(!T4(e)){let t=p3(e);for(;t&&!u3(t);){if(w4(t)&&!a6(t))return t;t=p3(t)}return n}let r=o6(e,t);for(;r&&t3(r)&&a6(r);)r=o6(r,t);return r&&u3(r)&&a6(r)&&!c3(r)?n:r||l3(e)||n}var c6={convertOffsetParentRelativeRectToViewportRelativeRect:function(e){let{elements:t,rect:n,offsetParent:r,strategy:i}=e,a=i===`fixed`,o=S4(r);if(r===o)return n;let s={scrollLeft:0,scrollTop:0},c=y2(1),l=0,u=0,d=T4(r);if((d||!a)&&((b4(r)!==`body`||e3(o))&&(s=f3(r)),d)){let e=S3(r);c=y3(r),l=e.x+r.clientLeft*c.x,u=e.y+r.clientTop*c.y}let f=!d&&!a?T3(o,s):y2(0);return!w4(r)&&t&&(c=y2(C3(t.floating))),{width:n.width*c.x,height:n.height*c.y,x:n.x*c.x-s.scrollLeft*(d?c.x:1)+l+f.x,y:n.y*c.y-s.scrollTop*(d?c.y:1)+u+f.y}},getDocumentElement:S4,getClippingRect:function(e){let{element:t,boundary:n,rootBoundary:r,strategy:i}=e,a=[...n===`clippingAncestors`?r3(t)?[]:r6(t,this._c):[].concat(n),r],o=n6(t,a[0],i),s=o.top,c=o.right,l=o.bottom,u=o.left;for(let e=1;e<a.length;e++){let n=n6(t,a[e],i);s=X(n.top,s),c=g2(n.right,c),l=g2(n.bottom,l),u=X(n.left,u)}return{width:c-u,height:l-s,x:u,y:s}},getOffsetParent:s6,getElementRects:async function(e){let t=this.getOffsetParent||s6,n=await(0,this.getDimensions)(e.floating);return{reference:i6(e.reference,await t(e.floating),e.strategy,e.floating),floating:{x:0,y:0,width:n.width,height:n.height}}},getClientRects:function(e){return e.getClientRects?Array.from(e.getClientRects()):[]},getDimensions:function(e){let{width:t,height:n}=_3(e);return{width:t,height:n}},getScale:y3,isElement:w4,isRTL:function(e){return d3(e).direction===`rtl`}};function Q(e,t){return e.x===t.x&&e.y===t.y&&e.width===t.width&&e.height===t.height}function l6(e,t,n){let r=null,i,a=S4(e);function o(){var e;clearTimeout(i),(e=r)==null||e.disconnect(),r=null}function s(n,c){n===void 0&&(n=!1),c===void 0&&(c=1),o();let l=e.getBoundingClientRect(),{left:u,top:d,width:f,height:p}=l;if(n||t(),!f||!p)return;let m=v2(d),h=v2(a.clientWidth-(u+f)),g=v2(a.clientHeight-(d+p)),_=v2(u),v={rootMargin:-m+`px `+-h+`px `+-g+`px `+-_+`px`,threshold:x2(0,c,1)||1},y=!0;function b(t){let n=t[0].intersectionRatio;if(!Q(l,e.getBoundingClientRect()))return s();if(n!==c){if(!y)return s();n?s(!1,n):i=setTimeout(()=>{s(!1,1e-7)},1e3)}y=!1}try{r=new IntersectionObserver(b,{...v,root:a.ownerDocument})}catch{r=new IntersectionObserver(b,v)}r.observe(e)}let c=x4(e),l=()=>s(n);return c.addEventListener(`resize`,l),s(!0),()=>{c.removeEventListener(`resize`,l),o()}}function u6(e,t,n,r){r===void 0&&(r={});let{ancestorScroll:i=!0,ancestorResize:a=!0,elementResize:o=typeof ResizeObserver==`function`,layoutShift:s=typeof IntersectionObserver==`function`,animationFrame:c=!1}=r,l=v3(e),u=i||a?[...l?h3(l):[],...t?h3(t):[]]:[];u.forEach(e=>{i&&e.addEventListener(`scroll`,n),a&&e.addEventListener(`resize`,n)});let d=l&&s?l6(l,n,a):null,f=-1,p=null,m=-1,h=-1,g=!1;o&&(p=new ResizeObserver(e=>{let r=!1,i=!1;e.forEach(e=>{let{target:n,contentRect:a}=e;if(n!==t){r=!0,i=!0;return}g&&(g=!1,r=!0);let{width:o,height:s}=a;(o!==m||s!==h)&&(r=!0),m=o,h=s}),r&&(p&&t&&(p.unobserve(t),cancelAnimationFrame(f),f=requestAnimationFrame(()=>{var e;(e=p)==null||e.observe(t)}),g=i),n())}),l&&!c&&p.observe(l),t&&p.observe(t));let _,v=null,y=!1;c&&b();function b(){let t=S3(e);v&&!Q(v,t)&&n(),v=t,y||(_=requestAnimationFrame(b))}return n(),()=>{var e;u.forEach(e=>{i&&e.removeEventListener(`scroll`,n),a&&e.removeEventListener(`resize`,n)}),d?.(),(e=p)==null||e.disconnect(),p=null,c&&(y=!0,cancelAnimationFrame(_))}}var d6=h4,f6=g4,p6=d4,m6=v4,h6=f4,g6=u4,_6=_4,v6=(e,t,n)=>{let r=new Map,i=n??{},a={...c6,...i.platform,_c:r};return l4(e,t,{...i,platform:a})},y6=typeof document<`u`?f.useLayoutEffect:function(){};function b6(e,t){if(e===t)return!0;if(typeof e!=typeof t)return!1;if(typeof e==`function`&&e.toString()===t.toString())return!0;let n,r,i;if(e&&t&&typeof e==`object`){if(Array.isArray(e)){if((n=e.length)!==t.length)return!1;for(r=n;r--!==0;)if(!b6(e[r],t[r]))return!1;return!0}if(i=Object.keys(e),(n=i.length)!==Object.keys(t).length)return!1;for(r=n;r--!==0;)if(!{}.hasOwnProperty.call(t,i[r]))return!1;for(r=n;r--!==0;){let n=i[r];if(!(n===`_owner`&&e.$$typeof)&&!b6(e[n],t[n]))return!1}return!0}return e!==e&&t!==t}function x6(e){return typeof window>`u`?1:(e.ownerDocument.defaultView||window).devicePixelRatio||1}function $(e,t){let n=x6(e);return Math.round(t*n)/n}var S6={...f}.useInsertionEffect||(e=>e());function C6(e){let t=f.useRef(e);return S6(()=>{t.current=e}),t}function w6(e){e===void 0&&(e={});let{placement:t=`bottom`,strategy:n=`absolute`,middleware:r=[],platform:i,elements:{reference:a,floating:o}={},transform:s=!0,whileElementsMounted:c,open:l}=e,[u,d]=f.useState({x:0,y:0,strategy:n,placement:t,middlewareData:{},isPositioned:!1}),[p,m]=f.useState(r);b6(p,r)||m(r);let[h,g]=f.useState(null),[_,v]=f.useState(null),y=f.useCallback(e=>{e!==C.current&&(C.current=e,g(e))},[]),b=f.useCallback(e=>{e!==w.current&&(w.current=e,v(e))},[]),x=a||h,S=o||_,C=f.useRef(null),w=f.useRef(null),ee=f.useRef(u),T=c!=null,E=C6(c),te=C6({placement:t,strategy:n,middleware:p,...i&&{platform:i},open:l}),D=f.useCallback(()=>{C.current&&w.current&&v6(C.current,w.current,te.current).then(e=>{let t={...e,isPositioned:te.current.open!==!1};ne.current&&!b6(ee.current,t)&&(ee.current=t,sm.flushSync(()=>{d(t)}))})},[te]);y6(()=>{l===!1&&ee.current.isPositioned&&(ee.current.isPositioned=!1,d(e=>({...e,isPositioned:!1})))},[l]);let ne=f.useRef(!1);y6(()=>(ne.current=!0,()=>{ne.current=!1}),[]);let re=f.useRef(!1);y6(()=>{if(x&&(C.current=x),S&&(w.current=S),x&&S){if(re.current=!0,E.current)return E.current(x,S,D);D()}},[x,S,D,E,T]),y6(()=>{x&&S&&!re.current&&D(),re.current=!1},[x,S,D,T,t,n,p]);let ie=f.useMemo(()=>({reference:C,floating:w,setReference:y,setFloating:b}),[y,b]),O=f.useMemo(()=>({reference:x,floating:S}),[x,S]),ae=f.useMemo(()=>{let e={position:n,left:0,top:0};if(!O.floating)return e;let t=$(O.floating,u.x),r=$(O.floating,u.y);return s?{...e,transform:`translate(`+t+`px, `+r+`px)`,...x6(O.floating)>=1.5&&{willChange:`transform`}}:{position:n,left:t,top:r}},[n,s,O.floating,u.x,u.y]);return f.useMemo(()=>({...u,update:D,refs:ie,elements:O,floatingStyles:ae}),[u,D,ie,O,ae])}var T6=e=>({name:`arrow`,options:e,fn(t){let{element:n,padding:r}=typeof e==`function`?e(t):e,i=n&&function(e){return{}.hasOwnProperty.call(e,`current`)}(n)?n.current:n;return i?g6({element:i,padding:r}).fn(t):{}}}),E6=e=>(t,n)=>({...e(t),options:[t,n]}),eb=E6(d6),tb=E6(f6),nb=E6(_6),rb=E6(p6),ib=E6(m6),ab=E6(h6),ob=E6(T6),sb=Object.defineProperty,cb=(e,t)=>sb(e,`name`,{value:t,configurable:!0}),lb={Partial:`partial`,Always:`always`},ub={Flip:`flip`,Shift:`shift`},db={Optimized:`optimized`,Always:`always`},fb=`Popper`,[pb,mb]=mm(fb),[hb,gb]=pb(fb),_b=cb(e=>{let{__scopePopper:t,children:n}=e,r=f.useRef(null),[i]=f.useState(()=>new Set),[a,o]=f.useState(void 0),s=f.useCallback(e=>{r.current=e;for(let t of i)t(e)},[i]),c=f.useCallback(e=>(i.add(e),()=>{i.delete(e)}),[i]);return v.jsx(hb,{scope:t,anchorRef:r,onAnchorChange:s,subscribeToAnchorChange:c,placementState:a,setPlacementState:o,children:n})},`Popper`),vb=`PopperAnchor`,yb=f.forwardRef(cb(function(e,t){let{__scopePopper:n,virtualRef:r,...i}=e,a=gb(vb,n),o=f.useRef(null),s=a.onAnchorChange,c=B(t,f.useCallback(e=>{o.current=e,e&&s(e)},[s]));f.useEffect(()=>{let e=r?.current||o.current;a.anchorRef.current!==e&&s(e)});let l=a.placementState&&Eb(a.placementState),u=l?.[0],d=l?.[1];return r?null:v.jsx(um.div,{"data-radix-popper-side":u,"data-radix-popper-align":d,...i,ref:c})},`PopperAnchor`)),bb=`PopperContent`,[xb,Sb]=pb(bb),Cb=f.forwardRef(cb(function(e,t){let{__scopePopper:n,side:r=`bottom`,sideOffset:i=0,align:a=`center`,alignOffset:o=0,arrowPadding:s=0,avoidCollisions:c=!0,collisionBoundary:l=[],collisionPadding:u=0,collisionStrategy:d=ub.Flip,sticky:p=lb.Partial,hideWhenDetached:m=!1,updatePositionStrategy:h=db.Optimized,onPlaced:g,..._}=e,y=gb(bb,n),[b,x]=f.useState(null),{anchorRef:S,subscribeToAnchorChange:C}=y;gm(()=>(x(S.current),C(x)),[S,C]);let[w,ee]=f.useState(null),T=B(t,ee),[E,te]=f.useState(null),D=m2(E),ne=D?.width??0,re=D?.height??0,ie=r+(a===`center`?``:`-`+a),O=typeof u==`number`?u:{top:0,right:0,bottom:0,left:0,...u},ae=Array.isArray(l)?l:[l],oe=ae.length>0,se={padding:O,boundary:ae.filter(wb),altBoundary:oe},{refs:ce,floatingStyles:le,placement:ue,isPositioned:de,middlewareData:fe}=w6({strategy:`fixed`,placement:ie,whileElementsMounted:cb((...e)=>u6(...e,{animationFrame:h===db.Always}),`whileElementsMounted`),elements:{reference:b},middleware:[eb({mainAxis:i+re,alignmentAxis:o}),c&&tb({mainAxis:!0,crossAxis:d===ub.Shift,...p===lb.Partial?{limiter:nb()}:{},...se}),c&&d===ub.Flip&&rb({...se}),ib({...se,apply:cb(({elements:e,rects:t,availableWidth:n,availableHeight:r})=>{let{width:i,height:a}=t.reference,o=e.floating.style;o.setProperty(`--radix-popper-available-width`,`${n}px`),o.setProperty(`--radix-popper-available-height`,`${r}px`),o.setProperty(`--radix-popper-anchor-width`,`${i}px`),o.setProperty(`--radix-popper-anchor-height`,`${a}px`)},`apply`)}),E&&ob({element:E,padding:s}),Tb({arrowWidth:ne,arrowHeight:re}),m&&ab(oe?{strategy:`referenceHidden`,...se}:{strategy:`referenceHidden`,padding:se.padding,altBoundary:se.altBoundary})]}),pe=y.setPlacementState;gm(()=>(pe(ue),()=>{pe(void 0)}),[ue,pe]);let[me,he]=Eb(ue),ge=bg(g);gm(()=>{de&&ge?.()},[de,ge]);let _e=fe.arrow?.x,ve=fe.arrow?.y,k=fe.arrow?.centerOffset!==0,[A,ye]=f.useState();return gm(()=>{w&&ye(window.getComputedStyle(w).zIndex)},[w]),v.jsx(`div`,{ref:ce.setFloating,"data-radix-popper-content-wrapper":``,style:{...le,transform:de?le.transform:`translate(0, -200%)`,minWidth:`max-content`,zIndex:A,"--radix-popper-transform-origin":[fe.transformOrigin?.x,fe.transformOrigin?.y].join(` `),...fe.hide?.referenceHidden&&{visibility:`hidden`,pointerEvents:`none`}},dir:e.dir,children:v.jsx(xb,{scope:n,placedSide:me,placedAlign:he,onArrowChange:te,arrowX:_e,arrowY:ve,shouldHideArrow:k,children:v.jsx(um.div,{"data-side":me,"data-align":he,..._,ref:T,style:{..._.style,animation:de?_.style?.animation:`none`}})})})},`PopperContent`));function wb(e){return e!==null}cb(wb,`isNotNull`);var Tb=cb(e=>({name:`transformOrigin`,options:e,fn(t){let{placement:n,rects:r,middlewareData:i}=t,a=i.arrow?.centerOffset!==0,o=a?0:e.arrowWidth,s=a?0:e.arrowHeight,[c,l]=Eb(n),u={start:`0%`,center:`50%`,end:`100%`}[l],d=(i.arrow?.x??0)+o/2,f=(i.arrow?.y??0)+s/2,p=``,m=``;return c===`bottom`?(p=a?u:`${d}px`,m=`${-s}px`):c===`top`?(p=a?u:`${d}px`,m=`${r.floating.height+s}px`):c===`right`?(p=`${-s}px`,m=a?u:`${f}px`):c===`left`&&(p=`${r.floating.width+s}px`,m=a?u:`${f}px`),{data:{x:p,y:m}}}}),`transformOrigin`);function Eb(e){let[t,n=`center`]=e.split(`-`);return[t,n]}cb(Eb,`getSideAndAlignFromPlacement`);var e8=Object.defineProperty,t8=(e,t)=>e8(e,`name`,{value:t,configurable:!0}),n8=`rovingFocusGroup.onEntryFocus`,r8={bubbles:!1,cancelable:!0},i8=`RovingFocusGroup`,[a8,o8,s8]=ym(i8),[c8,l8]=mm(i8,[s8]),u8={Vertical:`vertical`,Horizontal:`horizontal`},d8={LTR:`ltr`,RTL:`rtl`},[f8,p8]=c8(i8),m8=f.forwardRef(t8(function(e,t){return v.jsx(a8.Provider,{scope:e.__scopeRovingFocusGroup,children:v.jsx(a8.Slot,{scope:e.__scopeRovingFocusGroup,children:v.jsx(h8,{...e,ref:t})})})},`RovingFocusGroup`)),h8=f.forwardRef(t8(function(e,t){let{__scopeRovingFocusGroup:n,orientation:r,loop:i=!1,dir:a,currentTabStopId:o,defaultCurrentTabStopId:s,onCurrentTabStopIdChange:c,onEntryFocus:l,preventScrollOnEntryFocus:u=!1,...d}=e,p=f.useRef(null),m=B(t,p),h=gg(a),[g,_]=vh({prop:o,defaultProp:s??null,onChange:c,caller:i8}),[y,b]=f.useState(!1),x=bg(l),S=o8(n),C=f.useRef(!1),[w,ee]=f.useState(0);return f.useEffect(()=>{let e=p.current;if(e)return e.addEventListener(n8,x),()=>e.removeEventListener(n8,x)},[x]),v.jsx(f8,{scope:n,orientation:r,dir:h,loop:i,currentTabStopId:g,onItemFocus:f.useCallback(e=>_(e),[_]),onItemShiftTab:f.useCallback(()=>b(!0),[]),onFocusableItemAdd:f.useCallback(()=>ee(e=>e+1),[]),onFocusableItemRemove:f.useCallback(()=>ee(e=>e-1),[]),children:v.jsx(um.div,{tabIndex:y||w===0?-1:0,"data-orientation":r,...d,ref:m,style:{outline:`none`,...e.style},onMouseDown:oh(e.onMouseDown,()=>{C.current=!0}),onFocus:oh(e.onFocus,e=>{let t=!C.current;if(e.target===e.currentTarget&&t&&!y){let t=new CustomEvent(n8,r8);if(e.currentTarget.dispatchEvent(t),!t.defaultPrevented){let e=S().filter(e=>e.focusable);x8([e.find(e=>e.active),e.find(e=>e.id===g),...e].filter(Boolean).map(e=>e.ref.current),u)}}C.current=!1}),onBlur:oh(e.onBlur,()=>b(!1))})})},`RovingFocusGroupImpl`)),g8=`RovingFocusGroupItem`,_8=f.forwardRef(t8(function(e,t){let{__scopeRovingFocusGroup:n,focusable:r=!0,active:i=!1,tabStopId:a,children:o,...s}=e,c=dg(),l=a||c,u=p8(g8,n),d=u.currentTabStopId===l,p=o8(n),{onFocusableItemAdd:m,onFocusableItemRemove:h,currentTabStopId:g}=u,_=f2();return gm(()=>{if(_&&r)return m(),()=>h()},[_,r,m,h]),f.useEffect(()=>{if(!_&&r)return m(),()=>h()},[_,r,m,h]),v.jsx(a8.ItemSlot,{scope:n,id:l,focusable:r,active:i,children:v.jsx(um.span,{tabIndex:d?0:-1,"data-orientation":u.orientation,...s,ref:t,onMouseDown:oh(e.onMouseDown,e=>{r?u.onItemFocus(l):e.preventDefault()}),onFocus:oh(e.onFocus,()=>u.onItemFocus(l)),onKeyDown:oh(e.onKeyDown,e=>{if(e.key===`Tab`&&e.shiftKey){u.onItemShiftTab();return}if(e.target!==e.currentTarget)return;let t=b8(e,u.orientation,u.dir);if(t!==void 0){if(e.metaKey||e.ctrlKey||e.altKey||e.shiftKey)return;e.preventDefault();let n=p().filter(e=>e.focusable).map(e=>e.ref.current);if(t===`last`)n.reverse();else if(t===`prev`||t===`next`){t===`prev`&&n.reverse();let r=n.indexOf(e.currentTarget);n=u.loop?S8(n,r+1):n.slice(r+1)}setTimeout(()=>x8(n))}}),children:typeof o==`function`?o({isCurrentTabStop:d,hasTabStop:g!=null}):o})})},`RovingFocusGroupItem`)),v8={ArrowLeft:`prev`,ArrowUp:`prev`,ArrowRight:`next`,ArrowDown:`next`,PageUp:`first`,Home:`first`,PageDown:`last`,End:`last`};function y8(e,t){return t===d8.RTL?e===`ArrowLeft`?`ArrowRight`:e===`ArrowRight`?`ArrowLeft`:e:e}t8(y8,`getDirectionAwareKey`);function b8(e,t,n){let r=y8(e.key,n);if(!(t===u8.Vertical&&[`ArrowLeft`,`ArrowRight`].includes(r))&&!(t===u8.Horizontal&&[`ArrowUp`,`ArrowDown`].includes(r)))return v8[r]}t8(b8,`getFocusIntent`);function x8(e,t=!1){let n=document.activeElement;for(let r of e)if(r===n||(r.focus({preventScroll:t}),document.activeElement!==n))return}t8(x8,`focusFirst`);function S8(e,t){return e.map((n,r)=>e[(t+r)%e.length])}t8(S8,`wrapArray`);var C8=Object.defineProperty,w8=(e,t)=>C8(e,`name`,{value:t,configurable:!0}),T8=`Popover`,[E8,ex]=mm(T8,[mb]),tx=mb(),[nx,rx]=E8(T8),ix=w8(e=>{let{__scopePopover:t,children:n,open:r,defaultOpen:i,onOpenChange:a,modal:o=!1}=e,s=tx(t),c=f.useRef(null),[l,u]=f.useState(!1),[d,p]=f.useState(0),[m,h]=f.useState(0),[g,_]=vh({prop:r,defaultProp:i??!1,onChange:a,caller:T8});return v.jsx(_b,{...s,children:v.jsx(nx,{scope:t,contentId:dg(),titleId:dg(),descriptionId:dg(),titlePresent:d>0,descriptionPresent:m>0,setTitleCount:p,setDescriptionCount:h,triggerRef:c,open:g,onOpenChange:_,onOpenToggle:f.useCallback(()=>_(e=>!e),[_]),hasCustomAnchor:l,onCustomAnchorAdd:f.useCallback(()=>u(!0),[]),onCustomAnchorRemove:f.useCallback(()=>u(!1),[]),modal:o,children:n})})},`Popover`),ax=`PopoverTrigger`,ox=f.forwardRef(w8(function(e,t){let{__scopePopover:n,...r}=e,i=rx(ax,n),a=tx(n),o=B(t,i.triggerRef),s=v.jsx(um.button,{type:`button`,"aria-haspopup":`dialog`,"aria-expanded":i.open,"aria-controls":i.open?i.contentId:void 0,"data-state":_x(i.open),...r,ref:o,onClick:oh(e.onClick,i.onOpenToggle)});return i.hasCustomAnchor?s:v.jsx(yb,{asChild:!0,...a,children:s})},`PopoverTrigger`)),sx=`PopoverPortal`,[cx,lx]=E8(sx,{forceMount:void 0}),ux=w8(e=>{let{__scopePopover:t,forceMount:n,children:r,container:i}=e,a=rx(sx,t);return v.jsx(cx,{scope:t,forceMount:n,children:v.jsx(Th,{present:n||a.open,children:v.jsx(l1,{asChild:!0,container:i,children:r})})})},`PopoverPortal`),dx=`PopoverContent`,fx=f.forwardRef(w8(function(e,t){let n=lx(dx,e.__scopePopover),{forceMount:r=n.forceMount,...i}=e,a=rx(dx,e.__scopePopover);return v.jsx(Th,{present:r||a.open,children:a.modal?v.jsx(mx,{...i,ref:t}):v.jsx(hx,{...i,ref:t})})},`PopoverContent`)),px=Tp(`PopoverContent.RemoveScroll`),mx=f.forwardRef(w8(function(e,t){let n=rx(dx,e.__scopePopover),r=f.useRef(null),i=B(t,r),a=f.useRef(!1);C1();let{nodes:o,registry:s}=b_(),c=f1();return f.useEffect(()=>{let e=r.current;if(e){let t=e.ownerDocument,n=[...c.elements].filter(e=>e.ownerDocument===t),r=n2(new Set([e,...n]),t.body),i=c.subscribe(e=>{if(e.ownerDocument===t)return r.keep(e)});return()=>{i(),r()}}},[c]),v.jsx(d1,{registry:c,children:v.jsx(Tv,{as:px,allowPinchZoom:!0,shards:f.useMemo(()=>[r,...o.map(e=>({current:e}))],[r,o]),children:v.jsx(gx,{...e,ref:i,branchNodes:o,branchRegistry:s,trapFocus:n.open,disableOutsidePointerEvents:!0,onCloseAutoFocus:oh(e.onCloseAutoFocus,e=>{e.preventDefault(),a.current||n.triggerRef.current?.focus()}),onPointerDownOutside:oh(e.onPointerDownOutside,e=>{let t=e.detail.originalEvent,n=t.button===0&&t.ctrlKey===!0,r=t.button===2||n;a.current=r},{checkForDefaultPrevented:!1}),onFocusOutside:oh(e.onFocusOutside,e=>e.preventDefault(),{checkForDefaultPrevented:!1})})})})},`PopoverContentModal`)),hx=f.forwardRef(w8(function(e,t){let n=rx(dx,e.__scopePopover),r=f.useRef(!1),i=f.useRef(!1);return v.jsx(gx,{...e,ref:t,trapFocus:!1,disableOutsidePointerEvents:!1,onCloseAutoFocus:t=>{e.onCloseAutoFocus?.(t),t.defaultPrevented||(r.current||n.triggerRef.current?.focus(),t.preventDefault()),r.current=!1,i.current=!1},onInteractOutside:t=>{e.onInteractOutside?.(t),t.defaultPrevented||(r.current=!0,t.detail.originalEvent.type===`pointerdown`&&(i.current=!0));let a=t.target;n.triggerRef.current?.contains(a)&&t.preventDefault(),t.detail.originalEvent.type===`focusin`&&i.current&&t.preventDefault()}})},`PopoverContentNonModal`)),gx=f.forwardRef(w8(function(e,t){let{__scopePopover:n,trapFocus:r,onOpenAutoFocus:i,onCloseAutoFocus:a,disableOutsidePointerEvents:o,onEscapeKeyDown:s,onPointerDownOutside:c,onFocusOutside:l,onInteractOutside:u,"aria-describedby":d,branchNodes:p,branchRegistry:m,...h}=e,g=rx(dx,n),_=tx(n),[y,b]=f.useState(null),x=B(t,b);return x_(y),v.jsx(y_,{registry:m,children:v.jsx(__,{asChild:!0,loop:!0,trapped:r,branches:p,onMountAutoFocus:i,onUnmountAutoFocus:a,children:v.jsx(n_,{asChild:!0,disableOutsidePointerEvents:o,onInteractOutside:u,onEscapeKeyDown:s,onPointerDownOutside:c,onFocusOutside:l,onDismiss:()=>g.onOpenChange(!1),deferPointerDownOutside:!0,children:v.jsx(Cb,{"data-state":_x(g.open),role:`dialog`,id:g.contentId,"aria-labelledby":g.titlePresent?g.titleId:void 0,"aria-describedby":g.descriptionPresent?vx(d,g.descriptionId):d,..._,...h,ref:x,style:{...h.style,"--radix-popover-content-transform-origin":`var(--radix-popper-transform-origin)`,"--radix-popover-content-available-width":`var(--radix-popper-available-width)`,"--radix-popover-content-available-height":`var(--radix-popper-available-height)`,"--radix-popover-trigger-width":`var(--radix-popper-anchor-width)`,"--radix-popover-trigger-height":`var(--radix-popper-anchor-height)`}})})})})},`PopoverContentImpl`));function _x(e){return e?`open`:`closed`}w8(_x,`getState`);function vx(...e){let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of String(n).trim().split(/\s+/))e&&t.add(e);return t.size>0?Array.from(t).join(` `):void 0}w8(vx,`concatAriaDescribedby`);var yx=Object.defineProperty,bx=(e,t)=>yx(e,`name`,{value:t,configurable:!0}),xx={Automatic:`automatic`,Manual:`manual`},Sx=`Tabs`,[Cx,wx]=mm(Sx,[l8]),Tx=l8(),[Ex,e5]=Cx(Sx),t5=f.forwardRef(bx(function(e,t){let{__scopeTabs:n,value:r,onValueChange:i,defaultValue:a,orientation:o=`horizontal`,dir:s,activationMode:c=xx.Automatic,...l}=e,u=gg(s),[d,f]=vh({prop:r,onChange:i,defaultProp:a??``,caller:Sx});return v.jsx(Ex,{scope:n,baseId:dg(),value:d,onValueChange:f,orientation:o,dir:u,activationMode:c,children:v.jsx(um.div,{dir:u,"data-orientation":o,...l,ref:t})})},`Tabs`)),n5=`TabsList`,r5=f.forwardRef(bx(function(e,t){let{__scopeTabs:n,loop:r=!0,...i}=e,a=e5(n5,n),o=Tx(n);return v.jsx(m8,{asChild:!0,...o,orientation:a.orientation,dir:a.dir,loop:r,children:v.jsx(um.div,{role:`tablist`,"aria-orientation":a.orientation,...i,ref:t})})},`TabsList`)),i5=`TabsTrigger`,a5=f.forwardRef(bx(function(e,t){let{__scopeTabs:n,value:r,disabled:i=!1,...a}=e,o=e5(i5,n),s=Tx(n),c=c5(o.baseId,r),l=l5(o.baseId,r),u=r===o.value;return v.jsx(_8,{asChild:!0,...s,focusable:!i,active:u,children:v.jsx(um.button,{type:`button`,role:`tab`,"aria-selected":u,"aria-controls":l,"data-state":u?`active`:`inactive`,"data-disabled":i?``:void 0,disabled:i,id:c,...a,ref:t,onMouseDown:oh(e.onMouseDown,e=>{!i&&e.button===0&&e.ctrlKey===!1?(e.currentTarget.focus(),o.onValueChange(r)):e.preventDefault()}),onKeyDown:oh(e.onKeyDown,e=>{i||e.target!==e.currentTarget||[` `,`Enter`].includes(e.key)&&o.onValueChange(r)}),onFocus:oh(e.onFocus,()=>{let e=o.activationMode!==xx.Manual;!u&&!i&&e&&o.onValueChange(r)})})})},`TabsTrigger`)),o5=`TabsContent`,s5=f.forwardRef(bx(function(e,t){let{__scopeTabs:n,value:r,forceMount:i,children:a,...o}=e,s=e5(o5,n),c=c5(s.baseId,r),l=l5(s.baseId,r),u=r===s.value,d=f.useRef(u);return f.useEffect(()=>{let e=requestAnimationFrame(()=>d.current=!1);return()=>cancelAnimationFrame(e)},[]),v.jsx(Th,{present:i||u,children:({present:n})=>v.jsx(um.div,{"data-state":u?`active`:`inactive`,"data-orientation":s.orientation,role:`tabpanel`,"aria-labelledby":c,hidden:!n,id:l,tabIndex:0,...o,ref:t,style:{...e.style,animationDuration:d.current?`0s`:void 0},children:n&&a})})},`TabsContent`));function c5(e,t){return`${e}-trigger-${t}`}bx(c5,`makeTriggerId`);function l5(e,t){return`${e}-content-${t}`}bx(l5,`makeContentId`);var u5={signIn:{en:`Sign in`,ja:`ログイン`,zh:`登录`},signOut:{en:`Sign out`,ja:`ログアウト`,zh:`退出登录`},needsSignIn:{en:`Sign in to see this page.`,ja:`このページを見るにはログインしてください。`,zh:`请登录后查看此页面。`},useToken:{en:`Use a token instead`,ja:`代わりにトークンを使う`,zh:`改用令牌`},account:{en:`Account`,ja:`アカウント`,zh:`账号`},roles:{en:`Roles`,ja:`ロール`,zh:`角色`},noRole:{en:`You are signed in, but have no role here. Ask the people who run headwater for one, then sign in again.`,ja:`ログインしていますが、ロールがありません。headwater の管理者に付与を依頼し、もう一度ログインしてください。`,zh:`您已登录，但还没有角色。请向 headwater 的管理员申请，然后重新登录。`},signOutFailed:{en:`You are still signed in: the server did not respond.`,ja:`サーバーが応答しないため、ログアウトできませんでした。`,zh:`服务器没有响应，您仍处于登录状态。`}},d5=e=>u5[e][uo];function f5(){let{data:e,isPending:t}=sn({queryKey:[`account`],queryFn:es,staleTime:5e3});return{account:e,loading:t}}function p5({url:e}){return v.jsx(`button`,{className:`sign-in`,onClick:()=>function(e){xo.set(``),location.assign(`${e}?next=${encodeURIComponent(location.search+location.hash)}`)}(e),children:d5(`signIn`)})}function m5(){let{mutate:e,isPending:t,isError:n}=cn({mutationFn:is,networkMode:`always`});return v.jsxs(v.Fragment,{children:[v.jsx(`button`,{onClick:()=>e(),disabled:t,children:d5(`signOut`)}),n&&v.jsx(`p`,{role:`alert`,children:d5(`signOutFailed`)})]})}function h5(){let{account:e}=f5();return e?.name?v.jsxs(ix,{children:[v.jsx(ox,{"aria-label":d5(`account`),title:e.name,children:v.jsx(mr,{size:16,"aria-hidden":`true`})}),v.jsx(ux,{children:v.jsxs(fx,{className:`popover account`,align:`end`,sideOffset:8,"aria-label":d5(`account`),children:[v.jsx(`b`,{children:e.name}),v.jsx(`p`,{className:`quiet`,children:e.roles.length>0?`${d5(`roles`)}: ${e.roles.join(`, `)}`:d5(`noRole`)}),v.jsx(m5,{})]})})]}):e?.signIn&&e.roles.length>0?v.jsx(p5,{url:e.signIn}):null}function g5({children:e,done:t}){let[n,r]=f.useState(``);return v.jsxs(`form`,{className:`empty`,onSubmit:e=>{e.preventDefault(),function(e){xo.set(e),wd.invalidateQueries()}(n),t?.()},children:[e,v.jsxs(`label`,{children:[P(`token`),` `,v.jsx(`input`,{type:`password`,autoFocus:!0,value:n,onChange:e=>r(e.target.value)})]}),v.jsx(`button`,{children:P(`signIn`)})]})}function _5(){let{account:e,loading:t}=f5(),[n,r]=f.useState(!1);return t?null:e?.signIn?n?v.jsx(g5,{done:()=>r(!1)}):v.jsxs(`div`,{className:`empty`,children:[v.jsx(`p`,{children:d5(`needsSignIn`)}),v.jsx(p5,{url:e.signIn}),v.jsx(`button`,{className:`instead`,onClick:()=>r(!0),children:d5(`useToken`)})]}):v.jsx(g5,{children:v.jsx(`p`,{children:P(`needsToken`)})})}function v5({reason:e,retry:t}){let{account:n}=f5(),[r,i]=f.useState(!1);if(r)return v.jsx(g5,{done:()=>{i(!1),t()}});let a=n?.expiresIn!==void 0&&n.roles.length===0;return v.jsxs(`div`,{className:`empty`,role:`alert`,children:[v.jsx(vi,{size:22,"aria-hidden":`true`}),v.jsx(`p`,{children:a?d5(`noRole`):P(`forbidden`)}),v.jsx(`p`,{className:`quiet`,children:e}),a?v.jsx(m5,{}):v.jsx(`button`,{onClick:()=>i(!0),children:P(`otherToken`)})]})}function y5({size:e}){let[t,n]=f.useState(!1),r=b();return f.useEffect(()=>{let e=setTimeout(()=>n(!0),5e3);return()=>clearTimeout(e)},[t]),v.jsxs(v.Fragment,{children:[v.jsx(gi,{className:`spin`,size:e,"aria-hidden":`true`}),` `,P(t?`slow`:`loading`),t&&v.jsx(`button`,{onClick:()=>{n(!1),Td(r)},children:P(`retry`)})]})}var b5=()=>v.jsx(`p`,{className:`empty`,role:`status`,children:v.jsx(y5,{size:18})});function x5({list:e,size:t=100,children:n}){let[r,i]=nf(`list of ${e.length}`,t);return v.jsxs(v.Fragment,{children:[n(e.slice(0,r)),e.length>r&&v.jsx(`button`,{className:`action`,onClick:()=>i(r+t),children:P(`more`,e.length-r)})]})}function S5({error:e,retry:t}){return e instanceof as&&e.code===`UNAUTHENTICATED`?v.jsx(_5,{}):t&&_d(e)?v.jsx(v5,{reason:e.message,retry:t}):v.jsxs(`div`,{className:`empty`,role:`alert`,children:[v.jsx(fr,{size:22,"aria-hidden":`true`}),v.jsx(`p`,{children:e.message}),t&&v.jsx(`button`,{onClick:t,children:P(`retry`)})]})}function C5({notes:e,busy:t}){if(e.length===0&&!t)return null;let n=e.filter(e=>e.kind===`legend`||e.kind===`line`);return v.jsxs(`ul`,{className:`notes`,"aria-live":`polite`,children:[t&&v.jsx(`li`,{children:v.jsx(y5,{size:13})}),e.filter(e=>!n.includes(e)).map(e=>v.jsx(w5,{note:e},e.text)),n.length>0&&v.jsx(`li`,{className:`key`,children:v.jsxs(`details`,{children:[v.jsx(`summary`,{children:P(`legend`)}),n.map(e=>v.jsx(`p`,{className:e.kind,children:e.text},e.text))]})})]})}function w5({note:{kind:e,text:t,title:n,action:r,causes:i}}){return v.jsxs(`li`,{className:e,title:n,children:[(e===`gap`||e===`cut`)&&v.jsx(ya,{size:13,"aria-hidden":`true`}),r?v.jsx(`button`,{onClick:r,children:t}):i?v.jsx(cp,{text:t,causes:i}):t]})}var T5=class extends f.Component{state={};static getDerivedStateFromError(e){return{error:e instanceof TypeError&&/import|module/i.test(e.message)?Error(P(`offline`)):e}}componentDidUpdate(e){this.state.error&&e.resetOn!==this.props.resetOn&&this.setState({error:void 0})}render(){let{error:e}=this.state;return e?v.jsx(S5,{error:e,retry:()=>location.reload()}):this.props.children}},E5=[[`/, Ctrl+K`,`keySearch`],[`Shift+Enter`,`keyResults`],[`Tab, Enter`,`keyMove`],[`↑ ↓ → ←`,`keyTree`],[`d`,`keyDetails`],[`g`,`keyGraph`],[`p`,`openPage`],[`i`,`impact`],[`Esc`,`keyClear`],[`?`,`keys`]],e7=e=>document.querySelector(e)?.focus({preventScroll:!0}),t7=()=>e7(`main .pane`);function n7(e,{about:t,of:n,selected:r,process:i,table:a,at:o}){e===`d`?t7():e===`g`&&(t||a)?_f(t||n,r):e===`g`?e7(`.card .head[tabindex="0"]`):e===`p`&&n?Cf({about:i||r||n}):e===`i`&&(t||n)&&Cf({of:t||n,selected:r,at:o,table:`down`,change:`DROP`})}function r7(){let e=ep(),[t,n]=f.useState(!1);return f.useEffect(()=>{let t=t=>{t.target instanceof Element&&t.target.closest(`input, textarea, select, [role=menu]`)||(t.key===`?`?n(!0):t.ctrlKey||t.metaKey||t.altKey||n7(t.key,e))};return addEventListener(`keydown`,t),()=>removeEventListener(`keydown`,t)},[e]),v.jsxs(ix,{open:t,onOpenChange:n,children:[v.jsx(ox,{className:`to-keys`,"aria-label":P(`keys`),title:P(`keys`),children:v.jsx(ui,{size:16,"aria-hidden":`true`})}),v.jsx(ux,{children:v.jsx(fx,{className:`popover pane`,sideOffset:8,align:`end`,"aria-label":P(`keys`),children:v.jsx(`dl`,{children:E5.map(([e,t])=>v.jsxs(f.Fragment,{children:[v.jsx(`dt`,{children:v.jsx(`kbd`,{children:e})}),v.jsx(`dd`,{children:P(t)})]},e))})})})]})}var i7=e=>/^[Q-Za-v]([\w-]{20}[AQgw]|[\w-]{31})(@.*)?$/.test(e),a7=e=>i7(e)&&/[a-z]/.test(e)&&/[A-Z]/.test(e),o7=e=>/^[g-v]/.test(e);function s7({field:e,name:t,children:n}){let{data:r,error:i,refetch:a}=R(ls,{name:t}),{symptom:o}=ep(),s=r?.lineage.root.id,c=i instanceof as?i.code:``,l=c===`NOT_FOUND`&&i7(t),u=!l&&[`NOT_FOUND`,`BAD_INPUT`,`AMBIGUOUS`].includes(c);return f.useEffect(()=>{s?(lf.set(s,t),hf({[e]:s,symptom:o},!0)):u&&Cf({find:t},!0)},[s,u,e,t,o]),l?n:i&&!u?v.jsx(S5,{error:i,retry:()=>void a()}):v.jsx(b5,{})}var c7=()=>(R(us,{}).data?.regions.length??0)>1,l7=5e3,u7=f.createContext([]),d7=()=>f.useContext(u7);function f7(){let e=b(),t=(R(ol,{},{refresh:l7,enabled:c7()}).data?.regions)?.filter(e=>!e.healthy&&e.sources===null),n=t?.map(e=>e.name).join(),r=f.useRef(n);return f.useEffect(()=>{r.current!==void 0&&r.current!==n&&e.invalidateQueries(),r.current=n},[e,n]),t?.map(e=>({region:e.name,reason:e.problem??``}))??[]}function p7({children:e}){let t=b(),n=f.useCallback(e=>t.getQueryCache().subscribe(et.batchCalls(e)),[t]),r=JSON.parse(f.useSyncExternalStore(n,()=>function(e){let t=e.getQueryCache().findAll({type:`active`}).flatMap(e=>Object.values(e.state.data??{}));return JSON.stringify(t.flatMap(e=>e?.gaps??[]))}(t))),i=new Map([...f7(),...r].map(e=>[e.region,e.reason])),a=JSON.stringify([...i.keys()].sort()),o=f.useMemo(()=>JSON.parse(a),[a]);return v.jsxs(u7,{value:o,children:[v.jsx(`div`,{className:`region-banner`,"aria-live":`polite`,children:o.map(e=>v.jsxs(`p`,{children:[v.jsx(ya,{size:13,"aria-hidden":`true`}),` `,v.jsx(`b`,{children:P(`outage`,e)}),` `,P(`outageEffect`),` `,i.get(e)&&v.jsxs(`small`,{children:[`(`,i.get(e),`)`]})]},e))}),e]})}function m7({of:e}){let t=d7();return t.length===0?v.jsx(`small`,{children:e.toLocaleString(uo)}):v.jsx(`small`,{title:P(`partial`,t.join(`, `)),children:`${e.toLocaleString(uo)}+`})}function h7({className:e,children:t}){let n=d7();return v.jsx(`p`,{className:e,children:n.length>0?P(`unknownInOutage`,n.join(`, `)):t})}var g7=({activity:e})=>e===`ACTIVE`,_7=({probe:e})=>e===`NOT_SEEN`||e===`UNDECIDED`;function v7(e,t){let{edges:n,starts:r,storeOf:i}=e,a=new Set(r);for(let[e,o]of[[`from`,`to`],[`to`,`from`]]){let s=new Map;for(let r of n.filter(t)){let t=s.get(i(r[e]));t?t.push(r):s.set(i(r[e]),[r])}let c=new Set(r);for(let t of c){let n=i(t);for(let r of s.get(n)??[])(t===n||r[e]===t||r[e]===n)&&(c.add(r[o]),a.add(r[e]).add(r[o]))}}return a}function y7(e){let t=new Map,n=e.edges.filter(e=>!g7(e));if(n.length===0)return t;let r=t=>new Set([...t].map(e.storeOf)),[i,a]=[r(v7(e,()=>!0)),r(v7(e,g7))],o=new Map([...i].map(e=>[e,new Set]));for(let t of e.edges.filter(g7))o.get(e.storeOf(t.from))?.add(e.storeOf(t.to)),o.get(e.storeOf(t.to))?.add(e.storeOf(t.from));let s=(e,{activity:n,lastRunAt:r})=>{i.has(e)&&!a.has(e)&&!t.has(e)&&t.set(e,{activity:n,lastRunAt:r})};for(let t of n.toSorted((e,t)=>(t.lastRunAt??``).localeCompare(e.lastRunAt??``)))for(let n of[t.from,t.to])s(e.storeOf(n),t);for(let[e,n]of t)for(let t of o.get(e))s(t,n);return t}function b7(e,t){let n=new Set(e.edges.flatMap(e=>[e.from,e.to]).filter(t));if(n.size===0)return n;let r=v7(e,e=>!n.has(e.from)&&!n.has(e.to));return new Set([...n,...v7(e,()=>!0)].filter(e=>!r.has(e)))}var x7=[`certain`,`loads`,`possible`],S7=e=>_7(e)?x7.length:x7.indexOf(C7(e));function C7(e){return e.exposure===`LOADS`||_7(e)?`loads`:e.possible?`possible`:`certain`}var w7=/^(pii|sensitive|confidential|personal|secret|gdpr|phi|pci)/i,T7=/^(false|no|none|0)$/i;function E7(e,t){let n=e=>e!==null&&t.indexOf(e)>=Math.floor(t.length/2),[r]=e.filter(e=>!T7.test(e.value??``)&&(w7.test(e.name)||n(e.level))).sort((e,t)=>S7(e)-S7(t));return r?C7(r):``}function e9(e,t){let n=t?.split(`=`)[0].toLowerCase(),[r,i,a]=[[],[],[]];for(let t of e){let e=[...t.tags,...t.columnTags??[]].filter(e=>e.name.toLowerCase()===n);e.length===0||e.some(e=>C7(e)===`certain`)?r.push(t):e.every(_7)?a.push(t):i.push(t)}return{first:[...r,...i],unseen:a}}var t9={MISSED:0,AT_RISK:0,UNKNOWN:1,SAFE:2},n9=e=>e.toSorted((e,t)=>t9[e.state]-t9[t.state]||e.priority.localeCompare(t.priority)),r9=({deadlines:e,complete:t})=>n9(e).filter(e=>e.state===`UNKNOWN`?!t:e.state!==`SAFE`),i9=({name:e,node:t})=>t.name===t.id?e:t.name,a9=e=>e.compare?null:e.at||null,o9=e=>`${e.node.name}: ${e.evidence}`,s9=3e4,c9=e=>e.kind===`GROUP`?e.rows.map(e=>e.id):[e.id];function l9(e){let t=R(vc,e?{at:e}:{},{refresh:s9}).data?.deadlines;return f.useMemo(()=>t?r9(t):[],[t])}function u9(e,t){let n=e.cards.flatMap(c9).sort(),r=R(hc,{of:n,at:a9(t)},{enabled:n.length>0,keep:!0,refresh:s9}),i=r.data?.health.unhealthy,a=l9(a9(t));return[f.useMemo(()=>{let t=new Map(i?.map(e=>[e.id,e.problems.map(o9)]));for(let{node:e,reason:n}of a)t.set(e.id,[...t.get(e.id)??[],`${e.name} ${n}`]);let n=e.cards.map(e=>{let n=c9(e).flatMap(e=>t.get(e)??[]);return n.length>0?{...e,problems:n}:e});return n.some(e=>e.problems)?{...e,cards:n}:e},[e,i,a]),r]}function d9({problems:e=[]}){if(e.length===0)return null;let t=e.join(`
`);return v.jsx(`span`,{className:`problem-mark`,role:`img`,title:t,"aria-label":t,children:v.jsx(Si,{size:15,"aria-hidden":`true`})})}var f9=f.createContext(void 0);function p9({children:e}){let{data:t}=R(ic,{},{retry:!1,refresh:3e4});return v.jsx(f9,{value:t?.tagSettings,children:e})}var m9=()=>f.useContext(f9),h9=()=>m9()?.levels??[];async function g9(e){await xd(oc,{of:{id:e}}).catch(()=>void 0)}var _9=4,v9=4,[y9,b9]=[8,4.5],x9=4,[S9,C9]=[y9+x9,19],w9=16;function T9(e,t){let n=E9(e),r=new Map(n.map((e,t)=>[e.left,t])),i=[],a=t.map(e=>tS(e,n,r.get(e.from.x),r.get(e.to.x)));for(let e of n)e.passages.forEach(iS);for(let[e,n]of t.entries())n.from.x!==n.to.x&&(i[e]=aS(n,a[e]));let o=[...t.entries()].filter(([,e])=>e.from.x===e.to.x);for(let[e,t]of Cu(o,([,e])=>e.from.x)){let[a,o]=[n[r.get(e)],n[r.get(e)+1]],s=o?o.left-a.right-S9:C9,c=sS(t.map(([,e])=>e),a,s);t.forEach(([e],t)=>i[e]=c[t])}return i}function E9(e){return[...Cu(e,e=>e.x)].map(([e,t])=>{let n=t.toSorted((e,t)=>e.y-t.y),r=[-1/0,...n.map(e=>e.y+e.height+_9)].map((e,t)=>({top:e,bottom:(n[t]?.y??1/0)-_9,crossings:[]}));return{left:e,right:e+n[0].width,boxes:n,passages:r}}).sort((e,t)=>e.left-t.left)}var eS=e=>e.to.x>e.from.x?e.forward:e.backward;function tS(e,t,n,r){let[i,a]=eS(e),o=Math.sign(r-n),s=new Map(e.waypoints.map(e=>[e.x,e.y])),c=[];for(let e=n+o;e!==r;e+=o){let{left:o,right:l,passages:u}=t[e],d=s.get(o)??i+(a-i)*(e-n)/(r-n),f={left:o,right:l,y:d};nS(u,d).crossings.push(f),c.push(f)}return c}function nS(e,t){let[n,r]=[0,e.length-1];for(;n<r;){let i=n+r>>1;e[i].bottom<t?n=i+1:r=i}let[i,a]=[e[n-1],e[n]];return i&&t-i.bottom<a.top-t?i:a}var rS=12;function iS({top:e,bottom:t,crossings:n}){if(n.length===0)return;n.sort((e,t)=>e.y-t.y);let r=e>-1/0?e:Math.min(n[0].y,t-rS),i=t<1/0?t:Math.max(n.at(-1).y,e+rS),a=Math.min(v9,(i-r)/n.length);n.reduce((e,t)=>(t.y=Math.max(t.y,e))+a,r),n.reduceRight((e,t)=>(t.y=Math.min(t.y,e))-a,i)}function aS(e,t){let n=e.to.x>e.from.x,[r,i]=eS(e),{base:a,arrow:o}=uS({x:n?e.to.x-e.inset:e.to.x+e.to.width,y:i},{x:n?1:-1,y:0}),s={x:e.from.x+(n?e.from.width:0),y:r},c=`M${s.x} ${s.y}`;for(let{left:e,right:r,y:i}of t){let[t,a]=n?[e,r]:[r,e];c+=`${oS(s,{x:t,y:i})}L${a} ${i}`,s={x:a,y:i}}return{path:c+oS(s,a),arrow:o}}function oS(e,t){let n=(e.x+t.x)/2;return e.y===t.y?`L${t.x} ${t.y}`:`C${n} ${e.y} ${n} ${t.y} ${t.x} ${t.y}`}function sS(e,{right:t,boxes:n},r){let i=({from:e,to:t})=>n[n.indexOf(e)+1]===t&&t.y-e.y-e.height>=w9,a=lS(e.filter(e=>!i(e))),o=Math.min(v9,(r-S9)/Math.max(1,...a.values()));return e.map(e=>{if(i(e)){let t=e.from.x+e.from.width/2,{base:n,arrow:r}=uS({x:t,y:e.to.y},{x:0,y:1});return{path:`M${t} ${e.from.y+e.from.height}L${t} ${n.y}`,arrow:r}}let[n,r]=cS(e),s=t+S9+o*a.get(e),{base:c,arrow:l}=uS({x:t,y:r},{x:-1,y:0}),[u,d]=[s-x9,Math.sign(r-n)*x9];return{path:`M${t} ${n}L${u} ${n}Q${s} ${n} ${s} ${n+d}L${s} ${r-d}Q${s} ${r} ${u} ${r}L${c.x} ${r}`,arrow:l}})}var cS=e=>[e.forward[0],e.backward[1]];function lS(e){let t=e.map(e=>({c:e,top:Math.min(...cS(e)),bottom:Math.max(...cS(e))})),n=[];for(let e of t.sort((e,t)=>e.bottom-e.top-(t.bottom-t.top))){let t=n.find(t=>t.every(t=>t.bottom<e.top||t.top>e.bottom));t?t.push(e):n.push([e])}return new Map(n.flatMap((e,t)=>e.map(({c:e})=>[e,t])))}function uS(e,{x:t,y:n}){let r={x:e.x-t*y9,y:e.y-n*y9},i=e=>`L${r.x+e*n*b9} ${r.y+e*t*b9}`;return{base:r,arrow:`M${e.x} ${e.y}${i(1)}${i(-1)}Z`}}var dS=.92,fS=({label:e})=>12+16*(e.lines.length+Math.max(1,e.qualifier.length)),pS=e=>e.rows.length>(e.mostRows??1/0)+1,mS=e=>pS(e)?e.mostRows:e.rows.length;function hS(e){let t=mS(e)+Number(pS(e))+Number(e.moreRows>0)+Number(e.copies.length>0);return fS(e)+(t>0?t*20+5:0)}function gS(e,t){let n=t?e.rows.findIndex(e=>e.id===t):-1;return n<0?22:fS(e)+2+(n+.5)*20}function _S(e){let t=new Map(e.cards.map(e=>[e.id,{card:e,node:e.id,top:0}]));for(let n of e.stacks){let e=0;for(let r of n){let{card:i}=t.get(r);t.set(r,{card:i,node:n[0],top:e}),e+=hS(i)+26}}return t}function vS(e,t,n){let r=_S(e),i=new Map;for(let{card:t,node:a,top:o}of r.values()){let r=i.get(a)??{id:a,width:0,height:0,lane:e.lanes?t.region:``};i.set(a,{...r,width:Math.max(r.width,t.width),height:Math.max(r.height,o+hS(t)),...n?.[a]&&{y:n[a].y}})}let a=e.lines.map(e=>{let[t,n]=[r.get(e.from),r.get(e.to)],[i,a]=[t.top+gS(t.card,e.fromRow),n.top+gS(n.card,e.toRow)];return{from:t.node,to:n.node,fromY:i,toY:a,weight:e.weight}}),o=e.cards.some(e=>e.producers.length+e.before+e.after>0);return{nodes:[...i.values()],edges:a,options:{leastGap:o?48:32,...t&&{room:t}}}}var yS=10,bS=13;function xS(e,t){let n=_S(e),r=new Map;for(let[e,{card:i,node:a,top:o}]of n){let{x:n,y:s,width:c}=t.nodes[a];r.set(e,{x:n,y:Math.round(s+o),width:c,height:hS(i)})}let i=e.lines.map((e,i)=>{let[a,o]=[n.get(e.from).card,n.get(e.to).card],[s,c]=[r.get(e.from),r.get(e.to)],[l,u]=[s.y+gS(a,e.fromRow),c.y+gS(o,e.toRow)];return{from:s,to:c,forward:[l,u],backward:[l+(e.fromRow?0:bS),u+(e.toRow?0:bS)],inset:o.producers.length>0&&!e.toRow?yS:0,waypoints:t.waypoints[i]}}),a=T9([...r.values()],i);return{boxes:r,routes:e.lines.map((e,t)=>({line:e,...a[t]}))}}function SS(e){return e.unseen?[3,6]:e.declared?[10,4,1,4]:e.coarse||e.status===`gone`?[6,5]:e.provisional?[1,4]:[]}var CS=e=>e.faded?.3:e.unseen?.5:1,wS={left:28,right:20,top:16,bottom:40},TS=({width:e,height:t})=>({width:e-wS.left-wS.right,height:t-wS.top-wS.bottom});function ES(e,t,n){return t===0&&!e.unimportant?[]:[{kind:`info`,text:e.unimportant?P(`unimportantShown`):P(`unimportant`,t),action:()=>n({unimportant:!e.unimportant})}]}function eC({notices:e=[]}){if(e.length===0)return null;let t=e.map(e=>e.text).join(`
`);return v.jsx(`span`,{className:`notice-mark`,role:`img`,title:t,"aria-label":t,children:v.jsx(bi,{size:14,"aria-hidden":`true`})})}function tC({node:e}){return v.jsxs(v.Fragment,{children:[e.notices.map(({name:e,text:t,owner:n,until:r})=>v.jsxs(`p`,{className:`notice`,role:`note`,children:[t,v.jsx(`small`,{children:r?`${n} · ${P(`noticeUntil`,_o(r))}`:n})]},e)),e.hiddenBy&&v.jsx(`p`,{className:`quiet`,children:P(`hiddenBy`,e.hiddenBy.reason,e.hiddenBy.owner)})]})}var nC=21,rC=248,iC=10,aC=4,oC=45,sC=(e,t,n,r)=>i=>t(i,n,r)<=e;function cC(e,t){if(t(e))return[e];let n=e.split(/(?<=[_./ :-])(?![_./ :-])/).flatMap(e=>t(e)?[e]:[...e]),r=[``];for(let e of n)t(r.at(-1)+e)?r[r.length-1]+=e:r.push(e);return r}function lC(e,t){if(t(e))return e;let n=[...e],r=e=>[...n.slice(0,Math.ceil(e/2)),`…`,...n.slice(n.length-Math.floor(e/2))].join(``),[i,a]=[1,n.length];for(;a-i>1;){let e=i+a>>1;t(r(e))?i=e:a=e}return r(i)}function uC(e){let t=e.map(e=>e.split(/(?<=[_./ :-])/)),n=Math.min(...t.map(e=>e.length)),r=e=>t.every(n=>n.at(e)===t[0].at(e)),[i,a]=[0,0];for(;i<n-1&&r(i);)i++;for(;i+a<n-1&&r(-a-1);)a++;return t.map(e=>(i>0?`…`:``)+e.slice(i,e.length-a).join(``)+(a>0?`…`:``))}function dC(e,t){let n=new Map;for(let r of e){let e=n.get(t(r));e?e.push(r):n.set(t(r),[r])}return[...n.values()].filter(e=>e.length>1)}function fC(e,t){let n=dC([...new Set(e)],e=>lC(e,t));return new Map(n.flatMap(e=>uC(e).map((t,n)=>[e[n],t])))}var pC=e=>[e.prefix+e.lines.join(``),...e.qualifiers].join(`
`),mC=e=>e.split(/(?<=[./])/).at(-1)??``,hC=e=>e.replace(/[./]$/,``),gC=[e=>e.prefix?``:hC(mC(e.card.path)),e=>e.card.region,e=>e.card.system,e=>hC(e.card.path.slice(0,-mC(e.card.path).length)),e=>e.card.server,e=>e.card.detail];function _C(e){for(let t of gC)for(let n of dC(e,pC)){let e=n.map(t);new Set(e).size>1&&n.forEach((t,n)=>e[n]&&t.qualifiers.push(e[n]))}for(let t of dC(e,pC))t.sort((e,t)=>e.card.id.localeCompare(t.card.id)).forEach((e,t)=>e.qualifiers.push(`#${t+1}`))}function vC(e,t,n){let r=(e.tags.length>0?16:0)+(e.pinned?20:0)+(e.global?20:0),i=t-oC-r-(e.notices?.length?22:0),a=mC(e.path),o=n(a,12)+n(e.name,13,650)<=i&&a.length<=iC?a:``,s=!o&&a.endsWith(`.`)&&e.kind!==`GROUP`?[hC(a)]:[];return{card:e,room:i,prefix:o,lines:cC(e.name,sC(i,n,13,650)),qualifiers:s}}function yC(e,t){let n=(e,n)=>{let r=sC(e.room,t,13,650);e.lines=cC(lC(n,e=>cC(e,r).length<=aC),r)},r=e.filter(e=>e.lines.length>aC);for(let e of r)n(e,e.card.name);for(let e of dC(r,pC)){let t=e.map(e=>e.card.name);new Set(t).size>1&&uC(t).forEach((t,r)=>n(e[r],t))}}function bC({card:e,room:t,prefix:n,lines:r},i,a,o){let s=o(n,12)+Math.max(...r.map(e=>o(e,13,650))),c=[i.at(-1),e.summary].filter(Boolean).join(` · `),l=e=>38+o(e.name,12,e.lit?600:400)+o(e.shortType,12),u=[s+a-t,...[...i,c].map(e=>oC+o(e,12,550)),...e.rows.map(l),e.rows.length>0?150:0],d=Math.min(rC,Math.max(a,...e.rows.filter(e=>e.lit).map(l)));return Math.ceil(Math.min(d,Math.max(...u)))}function xC(e,t,n=rC){let r=e.map(e=>vC(e,n,t));yC(r,t),_C(r);let i=r.map(e=>{let r=sC(n-oC,t,12,550),i=e.qualifiers.length>0?cC(e.qualifiers.join(` · `),r):[],a=bC(e,i,n,t),o=lC(e.card.name,sC(a-18,t,nC,650));return{...e.card,width:a,label:{prefix:e.prefix,lines:e.lines,qualifier:i,distant:o}}});for(let e of dC(i,e=>e.label.distant))uC(e.map(e=>e.name)).forEach((n,r)=>{e[r].label.distant=lC(n,sC(e[r].width-18,t,nC,650))});for(let e of dC(i,e=>e.label.distant).flat())e.label.distant=``;return i}var SC=document.createElement(`canvas`).getContext(`2d`),CC=getComputedStyle(document.documentElement).fontFamily,wC=new Map;function TC(e,t,n=400){if(e===``)return 0;let r=`${t} ${n} ${e}`,i=wC.get(r);return i===void 0&&(SC.font=`${n} ${t}px ${CC}`,i=SC.measureText(e).width,wC.size>5e4&&wC.clear(),wC.set(r,i)),i}var EC=(e,t,n,r=400)=>lC(e,e=>TC(e,n,r)<=t),ew={certain:`sensitive`,possible:`possiblySensitive`,loads:`loadsSensitive`};function tw({sensitivity:e}){return e?v.jsx(`i`,{className:`sensitive ${e}`,title:P(ew[e])}):null}var nw=()=>v.jsx(vi,{className:`lock`,size:11,"aria-hidden":`true`}),rw={TABLE:ha,VIEW:xa,MATERIALIZED_VIEW:xa,TOPIC:ta,STREAM:ta,KEY_VALUE:eo,FILE:ei,API:nr,ENDPOINT:nr,PAGE:Tn,DASHBOARD:mi,CHART:ir,METRIC:la,MODEL:la,GROUP:fi,DATABASE:N,WAREHOUSE:Ca,COLUMN:vr,EVENT:eo,RESTRICTED:vi};function iw({kind:e,size:t=15}){let n=rw[e]??sa;return v.jsx(n,{size:t,strokeWidth:1.75,"aria-hidden":`true`})}var aw=({name:e})=>v.jsx(`span`,{className:`short`,title:e,children:vu(e)});function ow({card:{label:e,summary:t,count:n,kind:r}}){let i=d7().length>0?P(`atLeast`,P(`dataStores`,n)):P(`dataStores`,n),a=e.qualifier.join(``).split(` · `),o=t.split(` · `).filter(e=>!a.includes(e)).join(` · `);return v.jsxs(v.Fragment,{children:[v.jsxs(`span`,{className:`name`,children:[v.jsx(`small`,{children:e.prefix}),v.jsx(`span`,{className:`near`,children:e.lines.map((e,t)=>v.jsx(`span`,{children:e},t))})]}),v.jsxs(`span`,{className:`quiet`,title:r===`GROUP`?i:void 0,children:[v.jsx(`span`,{className:`qualifier`,children:e.qualifier.join(`
`)}),a[0]&&o&&` · `,o]}),e.distant&&v.jsx(`span`,{className:`distant`,children:e.distant})]})}function sw({row:e,text:t,width:n,tabIndex:r,select:i}){let a=E7(e.tags,h9()),o=n-22-(a?13:0)-(e.restricted?18:0),s=e.lit?600:400,c=TC(e.name,12,s)+8+TC(e.shortType,12)<=o;return v.jsxs(`button`,{tabIndex:r,"data-row":e.id,className:e.lit?`lit`:e.status,onClick:i,title:`${e.name} ${e.type}`,children:[e.restricted&&v.jsx(nw,{}),v.jsx(`span`,{children:EC(TC(e.name,12,s)<=o?e.name:t,o,12,s)}),v.jsx(tw,{sensitivity:a}),c&&v.jsx(`small`,{children:e.shortType})]})}var cw=45,lw=20;function uw({card:e,width:t,tabIndex:n,actions:r}){let[i,a]=f.useState(``),[o,s]=f.useState(!1),c=f.useMemo(()=>fC(e.rows.map(e=>e.name),e=>TC(e,12)<=t-cw),[e.rows,t]),l=(t,i)=>t.map(t=>v.jsx(`li`,{children:v.jsx(sw,{row:t,text:c.get(t.name)??t.name,width:i,tabIndex:n,select:()=>r.select(e,t.id)})},t.id));if(!pS(e))return l(e.rows,t);let u=e.rows.filter(e=>e.name.toLowerCase().includes(i.trim().toLowerCase())),d=P(e.kind===`GROUP`?`filterTables`:`filterColumns`);return v.jsxs(v.Fragment,{children:[v.jsxs(`li`,{className:`filter nopan`,children:[v.jsx(`input`,{type:`search`,ref:e.kind===`GROUP`?null:of,tabIndex:n,value:i,placeholder:d,"aria-label":d,onChange:e=>a(e.target.value)}),v.jsx(`small`,{children:i?P(`hopsOf`,u.length,e.rows.length):`↕ ${e.rows.length}`})]}),v.jsx(`li`,{children:v.jsx(`ul`,{className:`scrolling nowheel nopan`,tabIndex:0,"aria-label":e.name,style:{height:mS(e)*20},onScroll:()=>s(!0),children:l(o?u:u.slice(0,mS(e)+lw),t-10)})})]})}var dw=f.memo(function({card:e,width:t,tabIndex:n,actions:r}){let i=E7(e.tags,h9());return v.jsxs(`div`,{className:`card ${e.tone} ${e.status} ${e.restricted?`restricted`:``} ${e.faded?`faded`:``} ${e.possible?`possible`:``}`,"data-card":e.id,"data-kind":e.kind,title:e.fullName,children:[e.producers.length>0&&v.jsx(`button`,{tabIndex:n,className:`gear`,onClick:()=>r.showProcess(e.producers[0].id),"aria-label":`${P(`producers`)} ${e.producers.map(e=>e.name).join(`, `)}`,title:e.producers.map(e=>e.name).join(`
`),children:v.jsx(sa,{size:12,"aria-hidden":`true`})}),v.jsxs(`button`,{tabIndex:n,className:`head`,style:{height:fS(e)-2},onClick:()=>r.select(e),"aria-pressed":e.tone===`selected`,children:[v.jsx(iw,{kind:e.icon}),v.jsx(ow,{card:e}),v.jsxs(`span`,{className:`marks`,children:[v.jsx(tw,{sensitivity:i}),v.jsx(eC,{notices:e.notices}),e.pinned&&v.jsx(Ei,{size:12,"aria-label":P(`pinned`)}),e.global&&v.jsx(er,{size:12,"aria-label":P(`global`)})]})]}),v.jsx(d9,{...e.problems&&{problems:e.problems}}),e.before>0&&v.jsxs(`button`,{tabIndex:n,className:`grow before`,onClick:()=>r.grow(e,`<`),"aria-label":`${P(`up`)}: ${P(`more`,e.before)}`,children:[`+`,e.before]}),e.after>0&&v.jsxs(`button`,{tabIndex:n,className:`grow after`,onClick:()=>r.grow(e,`>`),"aria-label":`${P(`down`)}: ${P(`more`,e.after)}`,children:[`+`,e.after]}),e.rows.length+e.copies.length>0&&v.jsxs(`ul`,{children:[v.jsx(uw,{card:e,width:t,tabIndex:n,actions:r}),e.moreRows>0&&v.jsx(`li`,{children:v.jsx(`button`,{tabIndex:n,className:`more`,onClick:()=>r.showRows(e),children:P(`moreColumns`,e.moreRows)})}),e.copies.length>0&&v.jsx(`li`,{children:v.jsxs(`button`,{tabIndex:n,className:`more copies`,"data-copies":e.copies.map(e=>e.id).join(` `),onClick:()=>r.unfold(e),title:[P(`unfold`),...e.copies.map(e=>e.name)].join(`
`),children:[v.jsx(br,{size:12,"aria-hidden":`true`}),P(`copies`,e.copies.length)]})})]})]})}),fw=`lineage-incomplete`,pw=[`GAP`,`CUT`,`DEPTH`];function mw(e){let t=ap(e.filter(e=>!e.acceptance)),[n]=t;if(!n)return[];let r=n.doubts.length>1?P(`causeCount`,op(n.doubts),n.summary):n.doubts[0].message;return[{kind:`cut`,text:t.length>1?P(`doubtCauses`,t.length):P(`doubt`,r),causes:t}]}function hw(e){let t=ap(e.filter(e=>e.acceptance)),n=t.flatMap(e=>e.doubts);if(n.length===0)return[];let r=[...new Set(n.flatMap(e=>e.acceptance?.reason??[]))].join(` · `);return[{kind:`info`,text:P(`acceptedDoubts`,op(n))+(r&&`: ${r}`),causes:t}]}function gw(...e){let t=new Map,n=[],r=()=>e.forEach(e=>{e.error&&e.refetch()});for(let{data:i,error:a}of e){a&&_d(a)?t.set(`forbidden`,{kind:`gap`,text:`${P(`forbidden`)} (${a.message})`}):a&&t.set(`error`,{kind:`gap`,text:P(i?`stale`:`failed`,a.message),action:r});let e=!1;for(let r of Object.values(i??{})){let{complete:i,truncated:a,gaps:o=[],doubts:s=[]}=r??{};for(let e of o)t.set(`region ${e.region}`,{kind:`gap`,text:P(`partial`,e.region),title:e.reason});e||=o.length>0,n.push(...s.filter(e=>!pw.includes(e.kind))),(a||i===!1&&o.length===0)&&t.set(`cut`,{kind:`cut`,text:P(`truncated`,ho(a?.reason??`LIMIT`))})}i?.warning&&!e&&t.set(`warning`,{kind:`gap`,text:i.warning})}return[...t.values(),...mw(n),...hw(n)]}function _w({open:e,outdated:t,guessed:n,results:r}){if(e)return t?`wait`:n?void 0:r[0]}var vw=`recent`,yw=()=>{try{return JSON.parse(localStorage.getItem(vw)??`[]`)}catch{return[]}},bw=e=>({id:e.id,namespace:e.namespace,name:e.name,region:e.region,kind:bu(e),path:e.__typename===`Column`?e.path:``});function xw(e){if(!e.restricted)try{localStorage.setItem(vw,JSON.stringify([bw(e),...yw().filter(t=>t.id!==e.id)].slice(0,8)))}catch{}}function Sw(e){let t={tag:null,owner:null,type:null,region:null};return{text:e.replace(/(?:^|\s)(tag|owner|type|region):(\S+)/g,(e,n,r)=>(t[n]=r,``)).trim(),...t}}function Cw(e,t){let n=R(cs,{...Sw(e),first:20},{enabled:t&&e!==``,keep:!0,refresh:e=>e?.search.indexing?3e3:0}),{edges:r=[],similar:i=[],indexing:a,pageInfo:o}=n.data?.search??{},s=[...gw(n),...a?[{kind:`cut`,text:P(`indexing`)}]:[]],{first:c,unseen:l}=e9(r.map(e=>({...e.node,edge:e})),Sw(e).tag);return{found:(r.length>0?[...c,...l].map(e=>e.edge):i.map(e=>({node:e,namesakes:0}))).map(({node:e,namesakes:t})=>({...bw(e),namesakes:t,excerpt:nd(e.description)})),guessed:r.length===0&&i.length>0,more:o?.hasNextPage,missing:e?s:[],isFetching:n.isFetching,awaited:n.isPlaceholderData||n.isLoading}}function ww({large:e}){let[t,n]=f.useState(``),[r,i]=f.useState(!1),[a,o]=f.useState(0),[s,c]=f.useState(!1),l=f.useRef(null),u=f.useId(),d=c7(),p=f.useDeferredValue(t.trim()),{found:m,guessed:h,more:g,missing:_,isFetching:y,awaited:b}=Cw(p,r),x=p?m:yw(),{own:S}=td(x,e=>ed(e,d)),C=p!==t.trim()||p!==``&&b;f.useEffect(()=>{if(!s)return;let e=_w({open:r,outdated:C,guessed:p!==``&&h,results:x});e!==`wait`&&(c(!1),w(e))}),f.useEffect(()=>{let e=e=>{let t=e.target instanceof HTMLInputElement||e.target instanceof HTMLTextAreaElement;(e.ctrlKey||e.metaKey?e.key!==`k`:e.key!==`/`||t)||(e.preventDefault(),l.current?.focus())};return addEventListener(`keydown`,e),()=>removeEventListener(`keydown`,e)},[]);function w(e){e&&(i(!1),n(``),l.current?.blur(),t7(),e.namesakes?Cf({find:p,kind:`COLUMN`,filter:e.path}):_f(e.id))}function ee(){i(!1),n(``),l.current?.blur(),Cf({find:t.trim()})}return v.jsxs(`div`,{className:e?`search large`:`search`,onBlur:e=>!e.currentTarget.contains(e.relatedTarget)&&i(!1),children:[v.jsx(ra,{size:16,"aria-hidden":`true`}),v.jsx(`input`,{ref:l,type:`search`,role:`combobox`,"aria-expanded":r,"aria-controls":u,"aria-autocomplete":`list`,"aria-label":P(`search`),"aria-activedescendant":r&&x[a]?`${u}-${a}`:void 0,placeholder:P(`search`),value:t,autoComplete:`off`,spellCheck:!1,onFocus:()=>i(!0),onChange:e=>{n(e.target.value),i(!0),o(0),c(!1)},onKeyDown:e=>{if(!(e.nativeEvent.isComposing||e.keyCode===229)){if(e.key===`ArrowDown`)o(Math.min(a+1,x.length-1));else if(e.key===`ArrowUp`)o(Math.max(a-1,0));else if(e.key===`Enter`&&e.shiftKey&&t.trim())ee();else if(e.key===`Enter`&&C)c(!0);else if(e.key===`Enter`)w(x[a]);else if(e.key===`Escape`)i(!1),l.current?.blur();else return;e.preventDefault()}}}),r&&(p||x.length>0)&&v.jsxs(`div`,{className:`results`,children:[!p&&v.jsx(`p`,{className:`quiet`,children:P(`recent`)}),p&&h&&v.jsx(`p`,{className:`warning`,role:`status`,children:P(`nearNames`)}),v.jsx(`ul`,{id:u,role:`listbox`,"aria-label":P(`search`),children:x.map((e,t)=>v.jsxs(`li`,{id:`${u}-${t}`,role:`option`,"aria-selected":t===a,onMouseEnter:()=>o(t),onMouseDown:t=>{t.preventDefault(),w(e)},children:[v.jsx(iw,{kind:e.kind}),v.jsx(`span`,{children:v.jsx(Tw,{text:e.path||vu(e.name),words:Sw(p).text})}),v.jsx(`small`,{children:e.namesakes?P(`inTables`,e.namesakes+1):[e.path&&vu(e.name),S(e)].filter(Boolean).join(` · `)}),e.excerpt&&v.jsx(`small`,{className:`excerpt`,children:e.excerpt})]},e.id))}),v.jsx(C5,{notes:_,busy:y&&x.length===0}),p&&x.length===0&&!y&&_.length===0&&v.jsx(h7,{className:`quiet`,children:P(`noResults`,p)}),p&&v.jsx(`p`,{children:v.jsx(`button`,{className:`link`,onMouseDown:e=>e.preventDefault(),onClick:ee,children:P(g?`moreResults`:`allResults`)})}),v.jsx(`p`,{className:`quiet`,children:P(`searchHint`)})]})]})}function Tw({text:e,words:t}){let n=t.split(/[\s.#]+/).filter(Boolean).sort((e,t)=>t.length-e.length).map(e=>e.replace(/[\\^$*+?()[\]{}|]/g,`\\$&`));return n.length===0?e:e.split(RegExp(`(${n.join(`|`)})`,`i`)).map((e,t)=>t%2==1?v.jsx(`mark`,{children:e},t):e)}function Ew(){let e=R(nu,{},{refresh:15e3}).data?.regions??[],t=e.flatMap(e=>e.sources?.map(t=>({region:e.name,source:t}))??[]);if(t.length===0)return null;let n=t.filter(e=>e.source.error),r=t.reduce((e,{source:t})=>e+t.problemCount,0),i=n.length>0?P(`sourcesFailing`,n.length):P(r>0?`sourceProblems`:`sourceList`,r),a=n.length>0?ya:oi;return v.jsxs(ix,{children:[v.jsxs(ox,{className:n.length>0?`source-state failing`:`source-state`,"aria-label":i,children:[v.jsx(a,{size:14,"aria-hidden":`true`}),` `,v.jsx(`span`,{children:i})]}),v.jsx(ux,{children:v.jsx(fx,{className:`popover source-list`,"aria-label":P(`sourceList`),align:`end`,sideOffset:8,collisionPadding:8,children:[...n,...t.filter(e=>!e.source.error)].map(({region:t,source:n})=>v.jsx(eT,{source:n,region:e.length>1?t:``},`${t} ${n.name}`))})})]})}function eT({source:e,region:t}){let{name:n,kind:r,pulled:i,items:a,error:o,lastAttempt:s,lastSuccess:c}=e,l=[r,t,!i&&P(`sourceSent`),P(`sourceItems`,a)];return v.jsxs(`section`,{children:[v.jsxs(`h2`,{children:[n,` `,v.jsx(`small`,{children:l.filter(Boolean).join(` · `)})]}),o&&v.jsx(`p`,{className:`notice`,children:s?P(`sourceFailed`,_o(s),o):o}),v.jsx(`p`,{className:`quiet`,children:c?P(`lastSuccess`,_o(c)):P(`neverRead`)}),v.jsx(tT,{source:e})]})}function tT({source:{problems:e,problemCount:t}}){return t===0?null:v.jsxs(`details`,{children:[v.jsx(`summary`,{children:P(`problems`,t)}),v.jsxs(`ul`,{children:[e.map(({where:e,line:t,reason:n},r)=>v.jsxs(`li`,{children:[v.jsx(`b`,{children:[e,t].filter(Boolean).join(`:`)}),` `,n]},r)),t>e.length&&v.jsx(`li`,{children:P(`moreProblems`,t-e.length)})]})]})}var nT=5e3;function rT(e,t){let[n,r]=nf(JSON.stringify(e),t);return[n,()=>r(Math.min(nT,2*n))]}function iT({left:e,length:t,grow:n}){return e===0?null:t>=5e3?v.jsx(`p`,{className:`warning`,children:P(`narrowDown`)}):v.jsx(`button`,{className:`action`,onClick:n,children:e===null?P(`showMore`):P(`more`,e)})}function aT(e){let t=Math.round(e/1e3),n=Math.round(t/60);return t<60?`${t}s`:n<60?`${n}m`:`${Math.floor(n/60)}h${n%60>0?`${n%60}m`:``}`}function oT(e,t){let n=e=>e.toLowerCase().replace(/[^a-z0-9._]+/g,`-`);return`${n(e).slice(-50)}-${n(t.slice(1,7))}`.replace(/^[-._]+/,``)}var sT=6e4,cT=[1,5,10,15,30,60,120,180,360,720,1440].map(e=>e*sT);function lT(e,t,n){let r=cT.find(n=>(t-e)/n<8)??Math.ceil((t-e)/7/cT.at(-1))*cT.at(-1),i=n+Math.ceil((e-n)/r)*r;return Array.from({length:Math.floor((t-i)/r)+1},(e,t)=>i+t*r)}var uT={PARTITION:`runByPartition`,TIME:`runByTime`,OVERLAP:`runByOverlap`,JOB:`runByJob`};function dT({id:e,runId:t}){let n=R(Ec,{of:{id:e},runId:t}),r=n.data?.runLineage;return v.jsxs(`div`,{className:`run-lineage`,role:`group`,"aria-label":P(`runLineage`),children:[v.jsx(`code`,{children:t}),v.jsx(C5,{notes:gw(n),busy:n.isLoading}),r&&v.jsxs(`dl`,{children:[v.jsx(fT,{title:P(`runInputs`),children:r.run.inputs.map((e,t)=>v.jsx(pT,{data:e},t))}),v.jsx(fT,{title:P(`runOutputs`),children:r.run.outputs.map((e,t)=>v.jsx(pT,{data:e},t))}),v.jsx(fT,{title:P(`runProducers`),children:r.producers.map((e,t)=>v.jsx(mT,{run:e.writer,evidence:e.evidence,data:[e.through]},t))}),v.jsx(fT,{title:P(`runConsumers`),children:r.consumers.map((e,t)=>v.jsx(mT,{run:e.reader,evidence:e.evidence,data:e.reader.outputs},t))})]})]})}function fT({title:e,children:t}){return v.jsxs(v.Fragment,{children:[v.jsx(`dt`,{children:e}),v.jsx(`dd`,{children:t.length>0?t:v.jsx(`span`,{className:`quiet`,children:P(`runNone`)})})]})}function pT({data:e}){let{partitions:t}=e,n=[t.length>3?`${t[0]} … ${t.at(-1)}`:t.join(`, `),e.basis===`JOB`&&P(`runByJob`),e.replacedAt&&P(`runReplaced`,go(e.replacedAt))];return v.jsxs(`div`,{children:[e.nodeId?v.jsx(z,{to:{of:e.nodeId},children:e.name}):e.name,` `,v.jsx(`span`,{className:`quiet`,children:n.filter(Boolean).join(` · `)})]})}function mT({run:e,evidence:t,data:n}){return v.jsxs(`div`,{title:e.runId,children:[v.jsx(z,{to:{of:e.process.id},children:e.process.name}),` `,v.jsx(`span`,{className:`quiet`,children:[go(e.startedAt),ho(e.state),P(uT[t])].join(` · `)}),n.map((e,t)=>v.jsx(pT,{data:e},t))]})}var hT=240,gT=7,_T=f.lazy(()=>pd(()=>import(`./deadlineform-C7yRypSE.js`).then(e=>({default:e.DeadlineForm})),[],import.meta.url)),vT=f.lazy(()=>pd(()=>import(`./runchart-C8fcSFeV.js`).then(e=>({default:e.RunChart})),__vite__mapDeps([0,1,2,3]),import.meta.url));function yT({id:e,chart:t=!1}){let[n,r]=rT(`runs of ${e} ${t}`,t?30:gT),i=R(_c,{of:{id:e},at:a9(ep()),...n>gT&&{first:n}},{keep:n>gT}),a=i.data?.runs,o=gw(i);return o.length===0&&(!a||a.runs.length+a.writes.length+a.tests.length===0)?null:v.jsxs(`section`,{className:`runs`,"aria-label":P(`runs`),children:[v.jsx(`h2`,{children:P(`runs`)}),v.jsx(C5,{notes:o}),a&&v.jsx(bT,{id:e,history:a,chart:t},e),a?.next&&n<hT&&v.jsx(iT,{left:null,length:n,grow:r})]})}function bT({id:e,history:t,chart:n}){let{due:r,runs:i,writes:a,tests:o}=t,[s,c]=f.useState(null),l=e=>e===null?``:P(`rowCount`,e);return v.jsxs(v.Fragment,{children:[r&&v.jsxs(`p`,{children:[P(`dueAt`,go(r.time)),` `,v.jsx(`span`,{className:`quiet`,children:r.why})]}),n&&i.length>0&&v.jsx(f.Suspense,{children:v.jsx(vT,{id:e,runs:i})}),v.jsxs(`ul`,{children:[!n&&i.map(t=>v.jsxs(`li`,{title:t.error??``,children:[v.jsx(`button`,{className:`link`,title:P(`runLineage`),"aria-expanded":s===t.runId,onClick:()=>c(s===t.runId?null:t.runId),children:v.jsx(`time`,{dateTime:t.startedAt,children:go(t.startedAt)})}),v.jsxs(`span`,{className:t.state===`FAIL`||t.state===`ABORT`?`bad`:``,children:[ho(t.state),t.endedAt&&` · ${aT(Date.parse(t.endedAt)-Date.parse(t.startedAt))}`]}),v.jsx(`small`,{children:l(t.rows)}),s===t.runId&&v.jsx(dT,{id:e,runId:t.runId})]},t.runId)),a.map((e,t)=>v.jsxs(`li`,{title:e.partitions.join(`
`),children:[v.jsx(`time`,{dateTime:e.time,children:go(e.time)}),v.jsxs(`span`,{children:[e.partitions.at(-1),` `,e.partitions.length>1&&P(`moreProblems`,e.partitions.length-1)]}),v.jsx(`small`,{children:l(e.rows)})]},t))]}),o.length>0&&v.jsx(`p`,{className:`quiet`,children:P(`testsPassed`,o.length,o.filter(e=>e.passed).length)})]})}function xT({id:e,name:t}){let[n,r]=f.useState(!1),i=R(vc,{through:{id:e}},{enabled:n}),a=i.data?.deadlines.deadlines;return v.jsxs(`details`,{className:`settings`,onToggle:e=>r(e.currentTarget.open),children:[v.jsx(`summary`,{children:P(`deadlines`)}),v.jsx(C5,{notes:gw(i),busy:i.isLoading}),a?.length===0&&v.jsx(h7,{className:`quiet`,children:P(`notNeeded`)}),v.jsx(`ul`,{children:a?.map(e=>v.jsx(`li`,{children:v.jsxs(`button`,{onClick:()=>vf(e.name),children:[L({name:i9(e)}),` `,v.jsx(`small`,{children:`${e.priority} · ${ho(e.state)}`})]})},e.name+e.node.id))}),n&&v.jsx(f.Suspense,{children:v.jsx(_T,{node:{id:e,name:t}})})]})}var ST=5,CT=[`FAILED_RUN`,`MISSING_RUN`,`LATE_PARTITION`];function wT({id:e}){let t=ep(),n=a9(t),r=l9(n).filter(t=>t.node.id===e),i=R(hc,{of:[e],at:n},{refresh:s9}),a=R(gc,{of:{id:e},symptom:`LATE`,at:n,first:ST}).data?.rootCause,o=a?.suspects.some(e=>!e.cause.kind.startsWith(`CHANGED_`)&&!e.cause.until)??!1,s=a?.suspects.some(e=>CT.includes(e.cause.kind)&&!e.cause.until)??!1,c=R(_c,{of:{id:e},at:n}).data?.runs,l=c!==void 0&&c.runs.length+c.writes.length>0,u=o||l||r.length>0||(a?.doubts.every(e=>e.kind!==`NO_RUNS`)??!1),d=i.data?.health.unhealthy[0]?.problems??[],f=t.symptom===`LATE`||t.symptom===`WRONG`?t.symptom:null,p=f!==null||o||d.length+r.length>0,[m,h]=rT([`suspects`,e,f],ST),g=R(gc,{of:{id:e},symptom:f,at:n,first:m},{enabled:p}),_=r.some(e=>e.state!==`UNKNOWN`)||d.some(e=>CT.includes(e.kind)),y=p?g.data?.rootCause:void 0,b=e=>d.some(t=>o9(t)===o9(e.cause)),x=y?.suspects??[];return v.jsxs(`section`,{className:`why`,"aria-label":P(`causes`),children:[r.map(e=>v.jsxs(`p`,{className:`problem`,role:`note`,children:[v.jsx(`b`,{children:ho(e.state)}),` `,v.jsx(z,{to:{deadline:e.name},children:L({name:i9(e)})}),` `,e.reason]},e.name)),d.map((t,n)=>v.jsxs(`p`,{className:`problem`,role:`note`,children:[v.jsx(`b`,{children:ho(t.kind)}),` `,t.node.id===e?t.evidence:o9(t)]},n)),v.jsx(`div`,{className:`links`,children:(_||s||f===`LATE`?[`LATE`,`WRONG`]:[`WRONG`]).map(e=>v.jsx(`button`,{className:`link`,"aria-pressed":f===e,onClick:()=>hf({symptom:e}),children:P(e===`WRONG`?`whyWrong`:_?`whyLate`:`whatDelays`)},e))}),v.jsx(C5,{notes:gw(i,...p?[g]:[])}),p&&!y&&!g.error&&v.jsx(b5,{}),y&&x.length===0&&v.jsx(`p`,{className:`quiet`,children:P(y.complete?u?`noSuspect`:`noSuspectWithoutRuns`:`notAllChecked`,y.examined)}),y&&x.some(e=>!b(e)||e.consequenceCount>0)&&v.jsxs(v.Fragment,{children:[v.jsxs(`h2`,{children:[P(`suspects`),` `,v.jsx(`small`,{children:P(`examined`,y.examined)})]}),v.jsx(`ol`,{children:x.map((e,t)=>v.jsx(ET,{suspect:e,brief:b(e)},`${e.cause.node.id} ${t}`))}),v.jsx(iT,{left:y.suspectCount-x.length,length:m,grow:h})]})]})}function TT({cause:e,path:t}){let n=t.filter(e=>e.__typename===`DataStore`).map(e=>e.id),r=n[0],i=n.at(-1);if(!r||!i)return _f(e.node.id);let a=e.node.__typename===`Process`?e.node.id:``;hf({of:i,path:r===i?``:r,selected:r,process:a,grown:[],trail:[],table:``,about:``,tab:``,filter:``})}function ET({suspect:e,brief:t}){let{cause:n,hops:r,why:i,consequences:a,consequenceCount:o}=e;return v.jsxs(`li`,{children:[v.jsx(`button`,{className:`link`,onClick:()=>TT(e),children:L(n.node)}),v.jsxs(`p`,{children:[t?ho(n.kind):n.evidence,` `,v.jsx(np,{finding:n})]}),v.jsx(`p`,{className:`quiet`,children:[...r>0?[P(`hopsUp`,r)]:[],...n.node.owners,...i].join(` · `)}),o>0&&v.jsxs(`details`,{children:[v.jsx(`summary`,{children:P(`consequences`,o)}),v.jsxs(`ul`,{children:[a.map((e,t)=>v.jsxs(`li`,{children:[o9(e),` `,v.jsx(np,{finding:e})]},t)),o>a.length&&v.jsx(`li`,{children:P(`moreProblems`,o-a.length)})]})]})]})}var eE={DORMANT:`dormantHint`,ONE_OFF:`oneOffHint`,ENDED:`endedHint`},tE=86400,nE=e=>e>1.9*tE?P(`everyDays`,Math.round(e/tE)):P(`every`,aT(e*1e3));function rE({id:e}){let t=R(el,{of:{id:e}}),n=t.data?.node?.__typename===`Process`?t.data.node:void 0;return v.jsxs(v.Fragment,{children:[v.jsx(C5,{notes:gw(t)}),n&&n.activity!==`ACTIVE`&&v.jsxs(`p`,{className:`notice`,role:`note`,children:[P(eE[n.activity]),` `,n.successor&&v.jsxs(v.Fragment,{children:[P(`successor`),` `,v.jsx(z,{to:{about:n.successor.id},children:n.successor.name})]})]}),n&&n.variants.length>0&&v.jsxs(`section`,{className:`variants`,children:[v.jsxs(`h2`,{children:[P(`variants`),` `,v.jsx(`small`,{children:n.variants.length})]}),v.jsx(x5,{list:n.variants,size:5,children:e=>e.map((e,t)=>v.jsxs(`p`,{children:[v.jsx(iE,{list:e.reads}),` → `,v.jsx(iE,{list:e.writes}),v.jsx(`small`,{className:`quiet`,children:[!g7(e)&&P(e.activity),e.intervalSeconds&&nE(e.intervalSeconds),e.firstSeen&&P(`firstRunAt`,go(e.firstSeen)),e.lastSeen&&P(`lastRunAt`,go(e.lastSeen))].filter(Boolean).join(` · `)})]},t))})]})]})}function iE({list:e}){return e.length===0?P(`runNone`):e.map((e,t)=>v.jsxs(`span`,{title:e.name,children:[t>0&&`, `,v.jsx(z,{to:{about:e.id},children:vu(e.name)})]},e.id))}function aE({label:e,busy:t,cancel:n}){return v.jsxs(`div`,{className:`links`,children:[v.jsx(`button`,{className:`action`,disabled:t,children:e}),v.jsx(`button`,{type:`button`,className:`quiet`,onClick:n,children:P(`cancel`)})]})}function oE({label:e,name:t,optional:n,options:r,choose:i}){return v.jsxs(`label`,{children:[e,v.jsxs(`select`,{name:t,required:!n,onChange:e=>i?.(e.target.value),children:[v.jsx(`option`,{value:``,children:P(`choose`)}),r.map(([e,t])=>v.jsx(`option`,{value:e,children:t},e))]})]})}var sE=e=>`${mu(e.namespace)}, ${e.region}`;function cE({node:e,optional:t=!1}){let[n,r]=f.useState(``),[i,a]=f.useState(``),o=R(_l,{text:f.useDeferredValue(n)},{enabled:n!==``,keep:!0}),s=o.data?.search.nodes.filter(e=>e.__typename===`DataStore`).filter(t=>t.id!==e.id)??[],c=s.find(e=>e.id===i)?.columns.nodes??[],l=e.__typename===`Column`&&c.length>0;return v.jsxs(v.Fragment,{children:[v.jsxs(`label`,{children:[P(`findSource`),` `,v.jsx(`input`,{type:`search`,value:n,onChange:e=>r(e.target.value)})]}),v.jsx(oE,{label:P(t?`flowSourceIfKnown`:`flowSource`),optional:t,name:l?``:`from`,choose:a,options:s.map(e=>[e.id,`${e.name} (${sE(e)})`])}),l&&v.jsx(oE,{label:P(`column`),name:`from`,options:c.map(e=>[e.id,e.path])},i),v.jsx(C5,{notes:gw(o)})]})}function lE({node:e}){let t=e.__typename===`Column`?`COLUMN`:`DATASTORE`,n=R(Cs,{of:{id:e.id},granularity:t}),{nodes:r=[],edges:i=[]}=n.data?.lineage??{},a=r.map(e=>e.node).filter(t=>!t.restricted&&i.some(n=>n.from===t.id&&n.to===e.id));return v.jsxs(v.Fragment,{children:[v.jsx(oE,{label:P(`flowSource`),name:`from`,options:a.map(e=>[e.id,`${Eu(e.name,`path`in e?e.path:null)} (${sE(e)})`])}),v.jsx(C5,{notes:gw(n),busy:n.isLoading})]})}var uE={DataStore:[`FLOW`,`OWNER`,`DESCRIPTION`,`TAG`],Column:[`FLOW`,`DESCRIPTION`,`TAG`],Process:[`OWNER`,`DESCRIPTION`,`TAG`]};function dE({node:e,tagging:t,busy:n,save:r,cancel:i}){let a=uE[e.__typename].flatMap(e=>[`DECLARE ${e}`,`REMOVE ${e}`]),[o,s]=f.useState(t?`DECLARE TAG`:a[0]),c=vd(e.description)?``:e.description??``,l=t=>{let[n,i]=o.split(` `),{from:a,value:s=null,why:c=null}=Object.fromEntries(new FormData(t));r({kind:i,action:n,of:{id:e.id},from:a?{id:a}:null,value:s,why:c})};return v.jsxs(`form`,{onSubmit:e=>{e.preventDefault(),l(e.currentTarget)},children:[v.jsxs(`label`,{children:[P(`correction`),v.jsx(`select`,{autoFocus:!0,value:o,onChange:e=>s(e.target.value),children:a.map(e=>v.jsx(`option`,{value:e,children:P(e)},e))})]}),o===`DECLARE FLOW`&&v.jsx(cE,{node:e}),o===`REMOVE FLOW`&&v.jsx(lE,{node:e}),o===`DECLARE OWNER`&&v.jsxs(`label`,{children:[P(`owner`),` `,v.jsx(`input`,{name:`value`,required:!0,maxLength:80}),` `,v.jsx(`small`,{children:P(`ownerHint`)})]}),o===`REMOVE OWNER`&&v.jsx(oE,{label:P(`owner`),name:`value`,options:e.owners.map(e=>[e,e])}),o===`DECLARE DESCRIPTION`&&v.jsxs(`label`,{children:[P(`description`),` `,v.jsx(`textarea`,{name:`value`,required:!0,rows:4,defaultValue:c})]}),o===`DECLARE TAG`&&v.jsx(fE,{}),o===`REMOVE TAG`&&v.jsx(pE,{node:e}),v.jsxs(`label`,{children:[P(`why`),` `,v.jsx(`input`,{name:`why`})]}),v.jsx(aE,{label:P(`save`),busy:n,cancel:i})]})}function fE(){let e=f.useId(),t=m9(),n=new Set([...t?.definitions.map(e=>e.name)??[],...t?.levels??[]]);return v.jsxs(`label`,{children:[P(`tag`),` `,v.jsx(`input`,{name:`value`,required:!0,list:e,autoComplete:`off`}),` `,v.jsx(`small`,{children:P(`tagHint`)}),v.jsx(`datalist`,{id:e,children:[...n].map(e=>v.jsx(`option`,{value:e},e))})]})}function pE({node:e}){let t=[...e.tags,...e.__typename===`DataStore`?e.columnTags:[]],n=[...new Set(t.map(e=>e.name))];return v.jsxs(v.Fragment,{children:[v.jsx(oE,{label:P(`tag`),name:`value`,options:n.map(e=>[e,e])}),v.jsx(`small`,{children:P(`exceptionHint`)})]})}var mE={DataStore:`correct`,Column:`correctColumn`,Process:`correctProcess`};function hE(e,t){return cn({mutationFn:e=>xd(ws,{change:e}),networkMode:`always`,onSuccess:async()=>{await g9(e.id),await wd.invalidateQueries(),t?.()}})}function gE({node:e,editable:t}){let{mutate:n,error:r,variables:i,isPending:a}=hE(e);return e.declarations.length===0?null:v.jsxs(`section`,{className:`declarations`,children:[v.jsx(`h2`,{children:P(`declarations`)}),v.jsx(`ul`,{children:e.declarations.map((r,i)=>v.jsxs(`li`,{children:[v.jsx(`span`,{children:vE(r,e)}),t&&v.jsx(`button`,{disabled:a,onClick:()=>n(yE(r,e)),children:P(`withdraw`)}),v.jsx(`small`,{children:[r.who,_o(r.time),r.why].filter(Boolean).join(` · `)})]},i))}),r&&v.jsx(S5,{error:r,retry:()=>n(i)})]})}function _E({node:e}){let[t,n]=f.useState(!1),{mutate:r,error:i,variables:a,isPending:o,reset:s}=hE(e,()=>n(!1)),c=e=>{s(),n(e)};return v.jsxs(`section`,{className:`declarations`,children:[t?v.jsx(dE,{node:e,tagging:t===`tag`,busy:o,save:r,cancel:()=>c(!1)}):v.jsxs(`div`,{className:`choices`,children:[v.jsxs(`button`,{className:`link`,onClick:()=>c(`tag`),children:[v.jsx(_a,{size:12,"aria-hidden":`true`}),` `,P(`DECLARE TAG`)]}),v.jsxs(`button`,{className:`link`,onClick:()=>c(`any`),children:[v.jsx(wi,{size:12,"aria-hidden":`true`}),` `,P(mE[e.__typename])]})]}),i&&v.jsx(S5,{error:i,retry:()=>r(a)})]})}function vE(e,t){let n={FLOW:P(`declaredFlow`,e.from?Eu(e.from.name,e.fromColumn):``),OWNER:P(`declaredOwner`,e.value??``),DESCRIPTION:P(`description`),TAG:P(e.removed?`tagException`:`declaredTag`,e.value??``),JOB:P(e.from?e.removed?`notSameJob`:`sameJobAs`:`ownJob`,e.of.name,e.from?.name??``)}[e.kind],r=e.column&&t.__typename!==`Column`?`${n} (${e.column})`:n;return e.removed&&e.kind!==`TAG`&&e.kind!==`JOB`?P(`removedFact`,r):r}function yE(e,{id:t,region:n,namespace:r,name:i}){return{kind:e.kind,action:`WITHDRAW`,of:e.kind===`JOB`?e.of:e.column?{region:n,namespace:r,name:i,column:e.column}:{id:t},from:e.from&&{region:e.from.region,namespace:e.from.namespace,name:e.from.name,column:e.fromColumn},value:e.value}}function bE(){let{mutate:e,error:t,variables:n,isPending:r}=cn({mutationFn:e=>e(),networkMode:`always`,onSuccess:()=>wd.invalidateQueries()});return{send:e,pending:r,error:t,failure:t&&v.jsx(S5,{error:t,retry:()=>e(n)})}}function xE({node:e}){let t=e.__typename===`Column`?e:void 0,n=R(sc,{of:{id:t?.dataStore.id??e.id}}),r=n.data?.flowFlags.filter(e=>!t||e.toColumn===t.path)??[],i=gw(n),a=bE(),o=({number:t},n)=>a.send(()=>xd(lc,{number:t,accept:n}).then(()=>g9(e.id)));return r.length===0&&i.length===0?null:v.jsxs(`section`,{className:`flags`,"aria-label":P(`openFlags`),children:[v.jsx(`h2`,{children:P(`openFlags`)}),v.jsx(C5,{notes:i}),r.map(e=>v.jsxs(`div`,{className:`notice`,children:[v.jsx(`b`,{children:function(e,t){let n=e.from&&Eu(e.from.name,e.fromColumn),r=n?P(`flagged ${e.kind}`,n):P(`flag MISSING`);return t&&e.toColumn?`${r} (${e.toColumn})`:r}(e,!t)}),e.why&&v.jsx(`p`,{children:e.why}),v.jsx(`small`,{children:`${e.who} · ${_o(e.at)}`}),v.jsxs(`div`,{className:`links`,children:[v.jsx(`button`,{className:`link`,disabled:a.pending,title:P(e.from?`accept ${e.kind}`:`acceptOnly`),onClick:()=>o(e,!0),children:P(`accept`)}),v.jsx(`button`,{className:`link`,disabled:a.pending,onClick:()=>o(e,!1),children:P(`reject`)})]})]},e.number)),a.failure]})}function SE({node:e}){let[t,n]=f.useState(`closed`),r=bE();return v.jsxs(`section`,{className:`declarations`,children:[t===`open`?v.jsxs(v.Fragment,{children:[v.jsx(CE,{node:e,busy:r.pending,save:e=>r.send(()=>xd(cc,e).then(()=>n(`sent`))),cancel:()=>n(`closed`)}),r.failure]}):v.jsxs(`button`,{className:`link`,onClick:()=>n(`open`),children:[v.jsx(ni,{size:12,"aria-hidden":`true`}),` `,P(`flagFlow`)]}),v.jsx(`p`,{className:`quiet`,role:`status`,children:t===`sent`&&P(`flagSent`)})]})}function CE({node:e,busy:t,save:n,cancel:r}){let[i,a]=f.useState(`WRONG`);return v.jsxs(`form`,{onSubmit:t=>{t.preventDefault();let{from:r,why:a}=Object.fromEntries(new FormData(t.currentTarget));n({kind:i,from:r?{id:r}:null,to:{id:e.id},why:a||null})},children:[v.jsxs(`label`,{children:[P(`flagKind`),v.jsxs(`select`,{autoFocus:!0,value:i,onChange:e=>a(e.target.value),children:[v.jsx(`option`,{value:`WRONG`,children:P(`flag WRONG`)}),v.jsx(`option`,{value:`MISSING`,children:P(`flag MISSING`)})]})]}),i===`WRONG`?v.jsx(lE,{node:e}):v.jsx(cE,{node:e,optional:!0}),v.jsxs(`label`,{children:[P(i===`WRONG`?`why`:`because`),` `,v.jsx(`input`,{name:`why`,required:i===`MISSING`})]}),v.jsx(aE,{label:P(`sendFlag`),busy:t,cancel:r})]})}var wE=(e,t)=>[e.startsWith(t)&&e[t.length],t.startsWith(e)&&t[e.length]].some(e=>e===`.`||e===`[`);function TE({nodes:e,edges:t},n,r){let[i,a]=r===`upstream`?[`to`,`from`]:[`from`,`to`],o=new Map(e.map(({node:e})=>[e.id,e])),s=e=>o.get(e)?.dataStore?.id??e,c=e=>o.get(e)?.path?.toLowerCase()??``,l=e=>e.to===s(e.to)&&e.kinds.some(e=>!cu.includes(e)),u=Cu(t.filter(e=>!e.coarse),e=>s(e[i])),d={hops:new Map([[n,0]]),edges:new Set},f=[{id:n,hops:0,allRows:!1}];for(let{id:e,hops:t,allRows:n}of f)for(let o of u.get(s(e))??[]){let s=o[i]===e||wE(c(o[i]),c(e)),u=r===`upstream`?l(o):n;!d.edges.has(o)&&(s||u)&&(d.edges.add(o),d.hops.has(o[i])||d.hops.set(o[i],t),d.hops.has(o[a])||d.hops.set(o[a],t+1),f.push({id:o[a],hops:t+1,allRows:l(o)}))}return d}function EE(e,t){let[n,r]=[TE(e,t,`upstream`),TE(e,t,`downstream`)],i=e.nodes.map(e=>({...e,upstream:n.hops.get(e.node.id)??null,downstream:r.hops.get(e.node.id)??null})).filter(e=>e.upstream!==null||e.downstream!==null);return{...e,nodes:i,edges:e.edges.filter(e=>n.edges.has(e)||r.edges.has(e))}}function eD(e,t){let n=new Set(e.filter(t).flatMap(e=>[e.from,e.to]));for(let r of e.filter(e=>!t(e)))n.delete(r.from),n.delete(r.to);return n}function tD({unseen:e},t,n,r){return(e?!n:t===0)?[]:[{kind:`info`,text:e?P(`unseenShown`):P(`unseenFolded`,t),title:P(`unseenHint`),action:()=>r({unseen:!e})}]}function nD(e){let t=new Map(e.flatMap(e=>e.nodes.map(({node:e})=>[e.id,e]))),n=e=>{let n=t.get(e);return n&&`dataStore`in n?n.dataStore.id:e},r=new Map;for(let i of e){let e=new Set(i.edges.filter(e=>e.probe===`SEEN`).map(e=>uu(e.from,n(e.to))));for(let{from:n,to:a,probe:o,sources:s}of i.edges){let[i,c]=[t.get(n),t.get(a)];if(!o||!i||!c)continue;let l=uu(n,a);if(o!==`SEEN`&&e.has(l))continue;let u=`${L(i)} → ${L(c)}`;r.set(l,{key:l,label:u,probe:o,nodes:[n,a,...s.flatMap(e=>e.process?.id??[])]})}}return[...r.values()].sort((e,t)=>Number(_7(e))-Number(_7(t))||e.label.localeCompare(t.label))}var rD=e=>e.trail.length>0||e.path!==``||e.compare,iD=e=>!e.unseen&&!rD(e),aD=(e,t,n,r)=>rD(e)?[]:tD(e,t,n.some(_7),r);function oD(e,t,n,r){let i=(e,i)=>hu(e,t.starts,i,e=>!n.has(e)&&!r.has(e)).keys(),a=new Set(e.trail.length>0?e.trail:[...i(t.before,e.up),...i(t.after,e.down)]);for(let i of e.grown){let e=i.slice(0,-1);if(!(r.has(e)||n.has(e)&&!a.has(e)))for(let n of(i.endsWith(`<`)?t.before:t.after).get(e)??[])r.has(n)||a.add(n)}for(let t of e.pinned)a.add(t);for(let t of e.hidden)a.delete(t);return a}function sD(e,t){let n={edges:[...t.edges.values()],starts:t.starts,storeOf:e=>e},[r,i]=[y7(n),new Set],a=e.path?new Set(t.nodes.keys()):oD(e,t,i,i);if(rD(e))return{shown:a,out:i,faded:r,folded:0,foreign:0};let o=new Set([``,...[...t.starts].map(e=>xu(t.nodes.get(e)))]),s=e=>!o.has(xu(t.nodes.get(e))),c=e.production?b7(n,s):i,l=v7(n,t=>g7(t)||t.sources.some(t=>t.process?.id===e.of)),u=new Set(l.size>t.starts.size?[...r.keys()].filter(e=>!l.has(e)):[]),[d,f]=[oD(e,t,i,c),oD(e,t,u,c)],p=[...a].filter(s).length;return{shown:e.inactive?d:f,out:c,faded:r,folded:d.size-f.size,foreign:p}}function cD(e,t){let n=EE(t,e.selected);if(rD(e)||n.edges.length===0)return{lineage:t,possible:0};let r=({node:e})=>`dataStore`in e?e.dataStore.id:e.id,i=new Set(n.nodes.flatMap(e=>[e.node.id,r(e)])),a=new Set(t.nodes.filter(e=>!i.has(e.node.id)).map(r)).size;return{lineage:e.possible||a===0?t:n,possible:a}}function lD(e,t){let{lineage:n,possible:r}=cD(e,t),i=new Map(n.nodes.map(({node:e})=>[e.id,e.__typename===`Column`?e.dataStore:e])),a=e=>i.get(e)?.id??e,o={edges:n.edges,starts:[e.selected],storeOf:a},s=y7(o);if(rD(e))return{lineage:n,faded:s,folded:0,foreign:0};let c=[``,xu(i.get(e.selected))],l=e=>!c.includes(xu(i.get(e))),u=b7(o,t=>e.production&&l(t)),d=s.size>0&&v7(o,g7).size>1,f=e=>d&&!u.has(e)&&s.has(a(e)),p=t=>!u.has(t)&&(e.inactive||!f(t)),m=e=>new Set([...i.keys()].filter(e).map(a)).size,h=n.nodes.filter(e=>p(e.node.id)),g=n.edges.filter(e=>p(e.from)&&p(e.to));return{lineage:{...n,nodes:h,edges:g},faded:s,folded:m(f),foreign:m(l),possible:r}}function uD(e,{folded:t,foreign:n,possible:r},i){let{inactive:a,production:o}=e,s=[];if(r&&s.push({kind:`info`,text:P(e.possible?`possibleShown`:`possibleFolded`,r),action:()=>i({possible:!e.possible,columnUp:-1,columnDown:-1})}),t>0){let e=P(a?`inactiveShown`:`inactiveFolded`,t);s.push({kind:`info`,text:e,action:()=>i({inactive:!a})})}if(n>0){let e=P(o?`foreignHidden`:`foreignShown`,n);s.push({kind:`info`,text:e,action:()=>i({production:!o})})}return s}function dD(e,t,n){let r={unimportant:n.unimportant,skipUnseen:iD(n)};return R(bl,{of:{id:e},asOf:t||null,dependencies:n.direct?cu:null,...r},{enabled:e!==``})}function fD({operator:e,snippet:t},n){let r=e=>e.toLowerCase().replace(/["`[\]]/g,``).split(`.`).reverse(),[i,a]=[r(t?.split(/\s/)[0]??``),r(n)];return e===`SCAN`&&i.slice(0,a.length).every((e,t)=>e===a[t])}function pD(e,t){let n=new Set,r=!0;for(let{table:i,operators:a}of t){let t=a.some(e=>e.snippet!==null),o=new Set;for(let n of e){let e=n.inputs.some(e=>o.has(e)),r=a.some(e=>e.kind===n.operator&&e.snippet===n.snippet);(t?r&&(e||n.inputs.length===0)||e&&n.operator===`WRITE`:e||fD(n,i))&&o.add(n.number)}for(let e of o)n.add(e);r&&=t}return{way:n,exact:r}}var mD=8;function hD(e){let t=new Map(e.map(e=>[e.number,e])),n=new Set,r=e=>{let i=[];for(let a=t.get(e);a;a=t.get(a.inputs[0]??-1)){let e=n.has(a.number)&&a.inputs.length>0;if(n.add(a.number),i.push({operator:a,repeated:e,branches:e?[]:a.inputs.slice(1).map(r)}),e)break}return i},i=new Set(e.flatMap(e=>e.inputs));return e.filter(e=>!i.has(e.number)).map(e=>r(e.number))}function gD({process:e,plan:t}){let n=ep(),r=pu(n.selected)?n.selected:``,i=(dD(r,a9(n)??``,n).data?.lineage)?.edges.filter(t=>t.sources.some(t=>t.process?.id===e)).map(e=>e.to)??[],a=i.includes(r)?[r]:[...new Set(i)].slice(0,mD),o=an({queries:a.map(e=>{let t={of:{id:e},asOf:a9(n),dependencies:cu};return{queryKey:[`InputsOfColumn`,t],queryFn:()=>xd(Ss,t)}})}),s=o.flatMap(e=>e.data?.lineage??[]),c=new Map(s.flatMap(e=>e.nodes.map(({node:e})=>[e.id,e]))),{way:l,exact:u}=pD(t,s.flatMap(e=>e.edges).flatMap(t=>t.sources.filter(t=>t.process?.id===e).map(e=>({...e,table:c.get(t.from)?.name??``})))),d=a.flatMap(e=>c.get(e)??[]).map(e=>`path`in e?e.path:e.name);return v.jsxs(`section`,{className:`plan`,"aria-label":P(`operators`),children:[v.jsx(`h2`,{children:P(`operators`)}),v.jsx(C5,{notes:gw(...o)}),l.size>0&&v.jsx(`p`,{className:`legend`,children:P(u?`wayOf`:`wayOfTables`,d.join(`, `))}),hD(t).map(e=>v.jsx(vD,{items:e,way:l},e[0].operator.number))]})}function _D({operator:e,snippet:t},n){let r=e===`JOIN`&&n?.snippet;return(r&&t?.startsWith(r)?t.slice(r.length).trim():t)??``}function vD({items:e,way:t}){return v.jsx(`ol`,{children:e.map(({operator:n,branches:r,repeated:i},a)=>{let o=e[a+1]?.operator,s=t.has(n.number),c=s&&o&&t.has(o.number);return v.jsxs(`li`,{className:`${s?`passed`:``} ${c?`fed`:``}`,children:[v.jsxs(`div`,{className:`operator`,title:n.snippet??``,"aria-current":s,children:[v.jsx(`b`,{children:ho(n.operator)}),` `,i&&v.jsxs(`small`,{children:[P(`drawnAbove`),` `]}),v.jsx(`code`,{children:_D(n,o)})]}),v.jsx(`div`,{className:`tip`}),r.map((e,n)=>v.jsx(vD,{items:e,way:t},n))]},n.number)})})}var yD=5;function bD({node:e,editable:t,always:n}){let r=R(Ts,{of:{id:e.id}}).data?.node,{mutate:i,error:a,variables:o,isPending:s}=cn({mutationFn:e=>xd(ws,{change:e}),networkMode:`always`,onSuccess:()=>wd.invalidateQueries()});if(!r||r.__typename===`Column`)return null;let c=r.__typename===`Process`,l=c&&t?r.writes.flatMap(e=>e.producers):[],u=t=>e.declarations.some(e=>e.kind===`JOB`&&e.from?.name===t),d=[...new Map(l.map(e=>[e.id,e])).values()].filter(t=>t.id!==e.id&&!u(t.name)),f=d.length<=yD?d:[];if(r.reportedBy.length<2&&f.length===0&&!n)return null;let p=(e,t)=>v.jsx(`button`,{disabled:s,onClick:()=>i({kind:`JOB`,...t}),children:e});return v.jsxs(`section`,{className:`declarations`,children:[v.jsx(`h2`,{children:P(`reportedBy`)}),v.jsx(`ul`,{children:r.reportedBy.map((n,r)=>v.jsxs(`li`,{className:n.until?`history`:``,children:[v.jsxs(`span`,{children:[v.jsx(`b`,{children:P(`authority ${n.authority}`)}),` `,n.name.id===e.id?n.origin:n.name.name]}),c&&t&&n.evidence&&p(P(`splitOff`),{action:`REMOVE`,of:{id:n.name.id}}),v.jsx(`small`,{children:xD(n)})]},r))}),f.length>0&&v.jsx(`h2`,{children:P(`otherWriters`)}),v.jsx(`ul`,{children:f.map(t=>v.jsxs(`li`,{children:[v.jsx(`span`,{children:t.name}),v.jsxs(`span`,{className:`choices`,children:[p(P(`sameJob`),{action:`DECLARE`,of:{id:t.id},from:{id:e.id}}),p(P(`anotherJob`),{action:`REMOVE`,of:{id:e.id},from:{id:t.id}})]})]},t.id))}),a&&v.jsx(S5,{error:a,retry:()=>i(o)})]})}function xD(e){let t=e.facts.filter(t=>!e.overruled.includes(t)).map(e=>P(`fact ${e}`)),n=e.until?P(`reportedUntil`,_o(e.until)):e.since&&P(`reportedSince`,_o(e.since));return[t.join(`, `),n,e.evidence].filter(Boolean).join(` · `)}var SD=new Map([...Object.entries({DATABASE:`PostgreSQL:postgres,PostgreSQL,MySQL,MariaDB,Oracle,SQL Server:sqlserver,SQL Server:mssql,SQLite,Db2,MongoDB,Cassandra,HBase,Elasticsearch,SQL`,WAREHOUSE:`Hive,Doris,StarRocks,Trino,Presto,Impala,Spark,Snowflake,BigQuery,Redshift,ClickHouse,DuckDB,Databricks,Teradata,Vertica,Iceberg,Athena:awsathena`,TOPIC:`Kafka,Pulsar,Kinesis,RabbitMQ`,KEY_VALUE:`Redis,Memcached`,FILE:`S3,S3:s3a,HDFS,Cloud Storage:gs,SFTP,FTP,OSS`,DASHBOARD:`Superset,Metabase,Grafana,Tableau,Looker`}).flatMap(([e,t])=>t.split(`,`).map(t=>{let[n=``,r=n.toLowerCase()]=t.split(`:`);return[r,{name:n,icon:e}]})),[`http`,{name:P(`web`),icon:`PAGE`}],[`https`,{name:P(`web`),icon:`PAGE`}],[`service`,{name:P(`services`),icon:`ENDPOINT`}],[`file`,{name:P(`files`),icon:`FILE`}]]),CD=e=>SD.get(e??``)??{name:e??``,icon:`GROUP`},wD=e=>/^(https?|service|file)$/.test(e??``)?``:CD(e).name,TD=({platform:e,namespace:t})=>e??/^([a-z0-9+-]+):\/\//.exec(t)?.[1]??null;function ED(e){let t=C7(e);return t===`certain`?void 0:P(t===`loads`?`onlyLoads`:`possible`)}function eO({node:e,tags:t}){if(t.length===0)return null;let n=t.filter(e=>e.why===null),r=t.filter(e=>e.why!==null),i=e.__typename===`DataStore`?e.columnTags.filter(e=>C7(e)===`certain`):[],a=e=>C7(e)===`loads`?i.find(t=>t.name===e.name):void 0;return v.jsxs(`section`,{className:`tag-list`,"aria-label":P(`tags`),children:[n.length>0&&v.jsx(`p`,{className:`tags`,children:n.map((e,t)=>v.jsx(tO,{tag:e},t))}),r.map((t,n)=>v.jsxs(`div`,{children:[v.jsxs(`p`,{className:`tags`,children:[v.jsx(tO,{tag:a(t)??t}),v.jsx(`small`,{children:[a(t)?P(`alsoLoads`):ED(t),t.level!==t.name&&t.level,t.why].filter(Boolean).join(` · `)})]}),t.from&&v.jsx(nO,{id:e.id,tag:t.name})]},n))]})}function tO({tag:e}){let t=E7([e],h9())!==``,n=ED(e);return v.jsx(`span`,{className:`${t?`violet`:``} ${n?`possible`:``}`,title:n,children:e.value?`${e.name}=${e.value}`:e.name})}function nO({id:e,tag:t}){let n=R(ac,{of:{id:e},tag:t}),r=n.data?.tagged.places.find(t=>t.node.id===e)?.path.slice(0,-1)??[];return v.jsxs(v.Fragment,{children:[v.jsx(C5,{notes:gw(n),busy:n.isLoading}),r.length>0&&v.jsx(`ol`,{"aria-label":P(`tagPath`,t),children:r.map(e=>v.jsx(`li`,{children:v.jsxs(`button`,{onClick:()=>e.__typename===`Column`?_f(e.dataStore.id,e.id):_f(e.id),children:[v.jsx(iw,{kind:Su(e),size:12}),` `,L(e)]})},e.id))})]})}function rO(e){let t=e=>`"${e.replace(/^[\s=+@＝＋＠－-]/,`'$&`).replaceAll(`"`,`""`)}"`;return`﻿`+e.map(e=>e.map(t).join(`,`)+`\r
`).join(``)}var iO=e=>/^https?:\/\//i.test(e);function aO({owners:e,producers:t=[]}){let n=e.length>0?e:[...new Set(t.flatMap(e=>e.owners))].sort();return{names:n,ofJobs:n.length>e.length}}function oO(...e){let t=[...e,`headwater`].filter(Boolean).join(` · `);f.useEffect(()=>(document.title=t,()=>void(document.title=`headwater`)),[t])}var sO=()=>new URL(`.`,location.origin+location.pathname).href.slice(0,-1),cO=e=>/^[\w:/.,=-]+$/.test(e)?e:`'${e.replaceAll(`'`,`'\\''`)}'`;function lO(){let[e,t]=f.useState(!1);return[e,async e=>{try{await navigator.clipboard.writeText(e)}catch{prompt(P(`copyByHand`),e);return}t(!0),setTimeout(()=>t(!1),1500)}]}function uO(){let e=cO(sO());return v.jsxs(`section`,{className:`first-steps`,children:[v.jsx(`h1`,{children:P(`nothing`)}),v.jsx(dO,{purpose:P(`stepScan`),text:`headwater scan --server ${e} .`}),v.jsx(dO,{purpose:P(`stepOpenLineage`),text:`export OPENLINEAGE_URL=${e}`}),v.jsx(dO,{purpose:P(`stepLoad`),text:`headwater load --server ${e} events.ndjson`}),v.jsx(`p`,{className:`quiet`,children:P(`stepToken`)})]})}function dO({purpose:e,text:t}){let[n,r]=lO();return v.jsxs(`div`,{role:`group`,"aria-label":e,children:[v.jsx(`p`,{children:e}),v.jsxs(`div`,{className:`command`,children:[v.jsx(`code`,{children:t}),v.jsxs(`button`,{onClick:()=>void r(t),children:[v.jsx(n?or:br,{size:14,"aria-hidden":`true`}),` `,P(n?`copied`:`copy`)]})]})]})}var fO=mo({state:[`State`,`状態`,`状态`],unresolved:[`Not resolved`,`未解決`,`未解决`],OPEN:[`Open`,`未対応`,`待处理`],ACKNOWLEDGED:[`Acknowledged`,`確認済み`,`已确认`],MUTED:[`Muted`,`ミュート中`,`已静音`],RESOLVED:[`Resolved`,`解決済み`,`已解决`],history:[`Incident history`,`インシデントの履歴`,`事件历史`],addDeadline:[`Add a deadline`,`期限を追加`,`添加截止时间`],editDeadline:[`Change or remove this deadline`,`この期限を変更・削除`,`修改或删除此截止时间`],nextDue:[`Next due at {0} in {1}`,`次の期限は {1} の {0}`,`下次截止时间为 {1} 的 {0}`],tableOrJob:[`Table or job`,`テーブルまたはジョブ`,`表或作业`],events:[`Events`,`イベント`,`事件`],failures:[`failed runs`,`実行の失敗`,`运行失败`],delays:[`delays`,`遅延`,`延迟`],badData:[`failed tests and row drops`,`テストの失敗と行数の急減`,`测试失败和行数骤降`],changes:[`changes`,`変更`,`变更`],whyItMatters:[`Why it matters`,`重要な理由`,`重要原因`],remove:[`Remove`,`削除`,`删除`],removeForGood:[`Remove it and its signatures`,`承諾とともに削除`,`连同签署一起删除`],whatChanged:[`What changed?`,`何が変わった？`,`有什么变更？`],incidentCount:[`{0} {incident|incidents}.`,`インシデント {0} 件。`,`{0} 个事件。`],atLeastIncidents:[`At least {0} {incident|incidents}. There may be more that could not be checked.`,`インシデント {0} 件以上。確認できなかったものがある可能性があります。`,`至少 {0} 个事件。可能还有未能检查到的事件。`],period:[`Resolved in`,`解決時期`,`解决时间`],lastDays:[`the last {0} days`,`過去 {0} 日間`,`过去 {0} 天`],assignee:[`Assignee`,`担当者`,`处理人`],assignedTo:[`Assigned to {0}`,`担当: {0}`,`已指派给 {0}`],mutedUntil:[`Muted until {0}`,`{0} までミュート`,`静音至 {0}`],noMatch:[`No known incident matches the filters.`,`条件に一致するインシデントは見つかりません。`,`未找到符合筛选条件的事件。`],acknowledge:[`Acknowledge`,`確認`,`确认`],unacknowledge:[`Withdraw acknowledgement`,`確認を取り消す`,`撤销确认`],assign:[`Assign`,`割り当て`,`指派`],unassign:[`Unassign`,`割り当てを解除`,`取消指派`],mute:[`Mute`,`ミュート`,`静音`],unmute:[`Unmute`,`ミュートを解除`,`取消静音`],save:[`Save`,`保存`,`保存`],note:[`Note (optional)`,`メモ（任意）`,`备注（可选）`],muteFor:[`Mute for`,`ミュート期間`,`静音时长`],hours:[`{0} {hour|hours}`,`{0} 時間`,`{0} 小时`],days:[`{0} {day|days}`,`{0} 日`,`{0} 天`],otherTime:[`Until a time…`,`日時を指定…`,`指定时间…`],until:[`Until`,`終了日時`,`截止时间`],actions:[`{0} {action|actions}`,`対応 {0} 件`,`{0} 条处理记录`],ACKNOWLEDGE:[`Acknowledged`,`確認しました`,`已确认`],UNACKNOWLEDGE:[`Withdrew the acknowledgement`,`確認を取り消しました`,`已撤销确认`],UNASSIGN:[`Removed the assignment`,`割り当てを解除しました`,`已取消指派`],UNMUTE:[`Unmuted`,`ミュートを解除しました`,`已取消静音`],needsEditor:[`You need the editor or admin role to acknowledge, assign or mute incidents.`,`確認、割り当て、ミュートには editor または admin ロールが必要です。`,`需要 editor 或 admin 角色才能确认、指派或静音事件。`],runChart:[`Duration of each run`,`実行ごとの所要時間`,`每次运行的耗时`],started:[`Started`,`開始`,`开始时间`],duration:[`Duration`,`所要時間`,`耗时`],rows:[`Rows`,`行数`,`行数`],error:[`Error`,`エラー`,`错误`],notEnded:[`not ended`,`未終了`,`未结束`]}),pO={failures:[`FAILED_RUN`],delays:[`MISSING_RUN`,`LATE_PARTITION`,`DEADLINE_AT_RISK`],badData:[`FAILED_TEST`,`ROW_DROP`],changes:[`SCHEMA_CHANGE`,`TAG_CHANGE`,`DESCRIPTION_CHANGE`,`SQL_CHANGE`,`PLANNED_CHANGE`,`TAG_SPREAD`]},mO=Object.keys(pO);function hO(e){return mO.flatMap(t=>{let n=pO[t],r=n.filter(t=>e.includes(t));return r.length===n.length?[fO(t)]:r.map(e=>e.toLowerCase().replaceAll(`_`,` `))}).join(`, `)}var gO=f.lazy(()=>pd(()=>import(`./preview-Cz_dSSF5.js`).then(e=>e.r).then(e=>({default:e.Preview})),__vite__mapDeps([4,1,2,5]),import.meta.url)),_O=`notify: [{name: on-call, kind: slack, urlFile: /etc/headwater/slack.url}]`;function vO({node:e}){let[t,n]=f.useState(!1);return v.jsxs(`details`,{className:`settings`,onToggle:e=>n(e.currentTarget.open),children:[v.jsx(`summary`,{children:P(`watch`)}),t&&v.jsx(yO,{node:e})]})}function yO({node:{id:e,namespace:t,name:n},done:r}){let[i,a]=f.useState(mO),[o,s]=f.useState(!0),c=i.flatMap(e=>pO[e]),l=R(Cc,{of:{id:e}}),u=l.data?.notificationReceivers,d=bE(),p=t=>{t.preventDefault();let n=new FormData(t.currentTarget),i={of:{id:e},receiver:n.get(`receiver`),upstream:o,events:c};d.send(()=>xd(wc,{rule:i}).then(r))};return v.jsxs(v.Fragment,{children:[v.jsx(C5,{notes:gw(l),busy:l.isLoading}),v.jsx(`ul`,{children:l.data?.notificationRules.map(({name:e,receiver:t,upstream:n,events:r})=>v.jsxs(`li`,{className:`rule`,children:[P(n?`watchedUpstream`:`watched`,t),` `,v.jsx(`small`,{children:hO(r)}),v.jsx(`button`,{className:`link`,onClick:()=>d.send(()=>xd(Tc,{name:e})),children:P(`unwatch`)})]},e))}),u?.length===0&&v.jsxs(v.Fragment,{children:[v.jsx(dO,{purpose:P(`noReceivers`),text:_O}),v.jsx(dO,{purpose:P(`tryWatching`),text:[`headwater notify dry-run --upstream --server`,...[sO(),t,n].map(cO)].join(` `)})]}),u&&u.length>0&&v.jsxs(`form`,{onSubmit:p,children:[v.jsx(`select`,{name:`receiver`,"aria-label":P(`receiver`),children:u.map(e=>v.jsx(`option`,{children:e.name},e.name))}),v.jsxs(`label`,{className:`check`,children:[v.jsx(`input`,{type:`checkbox`,checked:o,onChange:e=>s(e.target.checked)}),` `,P(`alsoUpstream`)]}),mO.map(e=>v.jsxs(`label`,{className:`check`,children:[v.jsx(`input`,{type:`checkbox`,checked:i.includes(e),onChange:t=>a(t.target.checked?[...i,e]:i.filter(t=>t!==e))}),` `,fO(e)]},e)),v.jsx(`button`,{className:`action`,disabled:d.pending||i.length===0,children:P(`watch`)})]}),d.failure,u?.[0]&&c.length>0&&v.jsx(f.Suspense,{children:v.jsx(gO,{name:n,rule:{of:{id:e},receiver:u[0].name,upstream:o,events:c}})})]})}function bO({node:e,hasFlags:t}){let n=e.__typename!==`Column`&&!e.deletedAt;return v.jsxs(v.Fragment,{children:[n&&v.jsx(vO,{node:e}),n&&v.jsx(xT,{id:e.id,name:e.name}),n&&v.jsx(`p`,{children:v.jsx(z,{className:`text-link`,to:{of:e.id,table:`down`,change:`DATA`,tab:`backfill`},children:P(`backfill`)})}),v.jsx(_E,{node:e}),t&&v.jsx(SE,{node:e})]})}var xO=f.lazy(()=>pd(()=>import(`./markdown-3fO_AZCv.js`),[],import.meta.url)),SO=/[`*[|#\n]|__|https?:/,CO=1e4,[wO,TO,EO]=[60,900,14];function ek({text:e}){let[t,n]=f.useState(!1);if(!e)return null;if(vd(e))return v.jsx(`p`,{className:`quiet`,children:e});let r=e.length>TO||e.split(`
`).length>EO,i=v.jsx(`p`,{className:`plain`,children:e});return v.jsxs(`div`,{className:`description`,children:[v.jsx(`div`,{className:r&&!t?`folded`:``,onFocus:()=>n(!0),children:SO.test(e)&&e.length<=CO?v.jsx(f.Suspense,{fallback:i,children:v.jsx(xO,{text:e})}):i}),r&&v.jsx(`button`,{className:`link`,"aria-expanded":t,onClick:()=>n(!t),children:P(t?`showLess`:`showAll`)})]})}function tk({id:e,text:t}){let[n,r]=nf(`description of ${e}`,!1);return n||!t||t.length<=wO&&!SO.test(t)?v.jsx(ek,{text:t}):v.jsx(`button`,{className:`one-line`,"aria-expanded":!1,title:P(`showAll`),onClick:()=>r(!0),children:nd(t)||t})}function nk(e,t){for(let n=e.lastIndexOf(`.`);n>0;n=e.lastIndexOf(`.`,n-1))if(t.has(e.slice(0,n).toLowerCase()))return e.slice(0,n);return``}function rk(e,t){let n=new Set(e.map(e=>e.path.toLowerCase())),r=new Map;for(let t of e){let e=nk(t.path,n),i=r.get(e.toLowerCase())??[];i.push({column:t,name:t.path.slice(e?e.length+1:0)}),r.set(e.toLowerCase(),i)}let i=(e,n)=>(r.get(e)??[]).flatMap(({column:e,name:a})=>{let o=e.path.toLowerCase(),s=o?r.get(o)?.length??0:0,c={column:e,name:a,depth:n,fields:s,isOpen:s>0&&t(e)};return c.isOpen?[c,...i(o,n+1)]:[c]});return i(``,0)}function ik({column:e,fields:t}){let n=e.type?.toLowerCase();return t>0?n?.replace(/\s*[<(].*[>)]/s,``):n}function ak(e,t=!1){let[n,r]=f.useState({}),i=e=>`${t} ${e.id}`,a=rk(e,e=>n[i(e)]??t),o=a.some(e=>e.fields>0);return[a,({column:e,depth:t,fields:a,isOpen:s})=>o&&v.jsx(`span`,{className:`field-handle`,style:{marginLeft:14*Math.min(t,8)},children:a>0&&v.jsx(`button`,{"aria-expanded":s,"aria-label":P(`fieldsOf`,e.path),title:P(`fieldsOf`,e.path),onClick:()=>r({...n,[i(e)]:!s}),children:s?v.jsx(cr,{size:14,"aria-hidden":`true`}):v.jsx(ur,{size:14,"aria-hidden":`true`})})})]}function ok({text:e}){return v.jsx(`span`,{children:e.length<24?e:e.split(/(?<=[._/])(?![._/])/).map((e,t)=>v.jsxs(f.Fragment,{children:[e,v.jsx(`wbr`,{})]},t))})}function sk({tests:e}){return v.jsx(x5,{list:e,size:500,children:t=>v.jsxs(`table`,{className:`test-list stacking`,children:[e.every(e=>e.outcome===`unknown`)&&v.jsx(`caption`,{className:`quiet`,children:P(`noTestResults`)}),v.jsx(`thead`,{children:v.jsxs(`tr`,{children:[v.jsx(`th`,{children:P(`name`)}),v.jsx(`th`,{children:P(`columns`)}),v.jsx(`th`,{children:P(`arguments`)})]})}),v.jsx(`tbody`,{children:t.map((e,t)=>v.jsx(ck,{test:e},t))})]})})}function ck({test:e}){let{name:t,label:n,outcome:r,columns:i,sql:a}=e;return v.jsxs(`tr`,{children:[v.jsxs(`td`,{children:[v.jsx(`b`,{children:v.jsx(ok,{text:n})}),` `,r!==`unknown`&&v.jsx(`span`,{className:r,children:P(`test ${r}`)}),t!==n&&v.jsx(`small`,{children:v.jsx(ok,{text:t})})]}),v.jsx(`td`,{children:i.join(`, `)}),v.jsxs(`td`,{children:[e.arguments.map(({name:e,value:t})=>v.jsxs(`div`,{children:[v.jsxs(`span`,{className:`quiet`,children:[e,`:`]}),` `,v.jsx(`code`,{children:t})]},e)),a&&v.jsx(`code`,{children:a.trim().replace(/\n\s*\n/g,`
`)})]})]})}var lk={passed:`✓ `,failed:`✗ `,unknown:``};function uk({tests:e}){return e.map((e,t)=>v.jsx(`span`,{className:e.outcome===`failed`?`red`:``,title:[`${e.name}: ${P(`test ${e.outcome}`)}`,...e.arguments.map(e=>`${e.name}: ${e.value}`)].join(`
`),children:v.jsx(`button`,{onClick:()=>hf({tab:`tests`}),children:lk[e.outcome]+e.label})},t))}var dk=8;function fk({id:e,isWritten:t,tests:n}){let{filter:r}=ep(),i=f.useDeferredValue(r.trim().toLowerCase()),a=R(ds,{of:{id:e}}),o=R(tu,{of:{id:e}}).data?.usage,s=a.data?.node,c=s&&`columns`in s?s.columns.nodes:[],l=e=>[e.path,e.type,e.description,...e.tags.map(e=>e.name)].join(` `).toLowerCase(),u=c.filter(e=>i.split(` `).every(t=>l(e).includes(t))),[d,p]=ak(u,i!==``);if(a.error&&!s)return v.jsx(S5,{error:a.error,retry:()=>void a.refetch()});if(!s||!(`columns`in s))return v.jsx(b5,{});let m=Cu(n.flatMap(e=>e.columns.map(t=>({...e,column:t}))),e=>e.column.toLowerCase()),h=o?.logged?new Map(o.columns.map(e=>[e.path.toLowerCase(),e.reads])):void 0,{totalCount:g}=s.columns,_=c.some(e=>e.type),y=c.some(e=>m.has(e.path.toLowerCase()));return v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{className:`fields`,children:[v.jsx(`input`,{type:`search`,value:r,placeholder:P(`filterColumns`),"aria-label":P(`filterColumns`),onChange:e=>hf({filter:e.target.value},!0)}),i&&v.jsx(`span`,{role:`status`,children:P(`hopsOf`,u.length,c.length)})]}),v.jsx(C5,{notes:gw(a)}),v.jsx(x5,{list:d,size:500,children:n=>v.jsxs(`table`,{className:`column-list stacking`,children:[v.jsx(`thead`,{children:v.jsxs(`tr`,{children:[v.jsx(`th`,{className:`name`,children:P(`name`)}),_&&v.jsx(`th`,{className:`type`,children:P(`type`)}),v.jsx(`th`,{className:`meaning`,children:P(`description`)}),y&&v.jsx(`th`,{className:`tests`,children:P(`tests`)}),o&&h&&v.jsxs(`th`,{className:`reads number`,children:[P(`queries`),` `,v.jsx(`small`,{children:P(`inLoggedDays`,o.days.length)})]}),v.jsx(`th`,{className:`questions-of`,children:P(`lineage`)})]})}),v.jsx(`tbody`,{children:n.map(n=>{let r=n.column;return v.jsxs(`tr`,{children:[v.jsxs(`td`,{children:[p(n),r.restricted&&v.jsx(nw,{}),` `,v.jsx(z,{to:{of:e,selected:r.id},children:v.jsx(ok,{text:n.name})})]}),_&&v.jsx(`td`,{className:`quiet`,children:ik(n)}),v.jsxs(`td`,{className:`meaning`,children:[d.length>dk?v.jsx(tk,{id:r.id,text:r.description}):v.jsx(ek,{text:r.description}),v.jsx(`span`,{className:`tags`,children:r.tags.map((e,t)=>v.jsx(tO,{tag:e},t))})]}),y&&v.jsx(`td`,{children:v.jsx(`span`,{className:`tags`,children:v.jsx(uk,{tests:m.get(r.path.toLowerCase())??[]})})}),h&&v.jsx(`td`,{className:`number`,children:(h.get(r.path.toLowerCase())??0).toLocaleString(uo)}),v.jsxs(`td`,{className:`questions-of`,children:[t&&v.jsx(z,{to:{of:e,selected:r.id,table:`up`},children:P(`howComputed`)}),v.jsx(z,{to:{of:e,selected:r.id,table:`down`,change:`DROP`},children:P(`whatBreaks`)})]})]},r.id)})})]})}),g>c.length&&v.jsx(`p`,{className:`warning`,children:P(`moreColumns`,g-c.length)}),o&&o.readsOfUnknownColumns>0&&v.jsx(`p`,{className:`warning`,children:P(`unknownColumns`,o.readsOfUnknownColumns)})]})}var pk=({nodes:e})=>new Map(e.flatMap(({node:e})=>e.__typename===`Process`?[]:[[e.id,e.__typename===`Column`?e.dataStore:e]]));function mk(e,t,n){let r=new Map([...pk(n),...pk(t)]),i=e=>new Set([...e].map(e=>r.get(e)?.id)),a=i(pk(t).keys()),o=pu(e)?i(TE(t,e,`downstream`).hops.keys()):a,s=Cu(n.edges,e=>r.get(e.to)?.id),c=new Map([...r.values()].map(e=>[e.id,e]));return c.delete(r.get(e)?.id??e),[...c.values()].map(e=>{let t=o.has(e.id)?`traced`:a.has(e.id)?`possible`:`unseen`;return{store:e,certainty:t,probe:{traced:[`SEEN`],possible:[],unseen:[`UNDECIDED`,`NOT_SEEN`]}[t].find(t=>s.get(e.id)?.some(e=>e.probe===t))}}).sort((e,t)=>e.store.name.localeCompare(t.store.name))}var hk={DASHBOARD:`dashboards`,PAGE:`pages`,ENDPOINT:`endpoints`},gk=Object.keys(hk);function _k({id:e}){let t=ep(),n={of:{id:e},granularity:pu(e)?`COLUMN`:`DATASTORE`,kinds:gk,asOf:!t.compare&&t.at||null,unimportant:t.unimportant},r=R(eu,{...n,skipUnseen:!0}),i=(r.data?.lineage.hidden.unseen??0)>0,a=R(eu,{...n,skipUnseen:!1},{enabled:i}),o=f.useMemo(()=>r.data?mk(e,r.data.lineage,(a.data??r.data).lineage):[],[e,r.data,a.data]),s=gw(r,a);return!o.some(e=>e.store.kind in hk)&&s.length===0?null:v.jsxs(`div`,{className:`destinations`,children:[v.jsx(C5,{notes:s}),gk.map(e=>v.jsx(vk,{title:P(hk[e]),list:o.filter(t=>t.store.kind===e)},e))]})}function vk({title:e,list:t}){if(t.length===0)return null;let n=e=>t.filter(t=>t.certainty===e),[r,i,a]=[n(`traced`),n(`possible`),n(`unseen`)];return v.jsxs(`section`,{className:`dashboards`,"aria-label":e,children:[v.jsxs(`h2`,{children:[e,` `,r.length<t.length?v.jsx(`small`,{children:P(`tracedCount`,r.length)}):v.jsx(m7,{of:t.length})]}),v.jsx(yk,{list:r}),i.length>0&&v.jsxs(`details`,{children:[v.jsx(`summary`,{children:P(`possibleCount`,i.length)}),v.jsx(yk,{list:i})]}),a.length>0&&v.jsxs(`details`,{children:[v.jsx(`summary`,{title:P(`unseenHint`),children:P(`unseenCount`,a.length)}),v.jsx(yk,{list:a})]})]})}function yk({list:e}){return e.length===0?null:v.jsx(x5,{list:e,size:25,children:e=>v.jsx(`ul`,{children:e.map(e=>v.jsx(bk,{destination:e},e.store.id))})})}function bk({destination:{store:e,probe:t}}){let n=_u(e.name)[1],r=e.kind===`DASHBOARD`,i=aO(e).names.join(`, `)||(r?P(`noOwner`):``);return v.jsxs(`li`,{children:[v.jsxs(`button`,{onClick:()=>_f(e.id),title:`${e.namespace} ${e.name}`,children:[v.jsx(iw,{kind:e.kind,size:13}),v.jsx(`span`,{children:r?n:e.name}),v.jsx(`small`,{children:t?P(`probe ${t}`):i})]}),e.url&&iO(e.url)&&v.jsx(`a`,{href:e.url,target:`_blank`,rel:`noreferrer`,title:e.url,"aria-label":P(`openDashboard`,n),children:v.jsx(Tr,{size:13,"aria-hidden":`true`})})]})}var xk=e=>typeof e==`string`?e:``;function Sk({node:e,past:t}){let{data:n}=R(ru,{of:{id:e.id}},{enabled:!t}),r=!t&&n?.node?.facets?.task||{},[i,a,o]=[xk(r.file),xk(r.url),xk(r.timeZone)],s=e=>e&&(o?`${e} (${o})`:e),c=[[`file`,iO(a)&&v.jsxs(`a`,{href:a,target:`_blank`,rel:`noreferrer`,children:[i||a,` `,v.jsx(Tr,{size:12,"aria-hidden":`true`})]})||i!==e.name&&i],[`schedule`,s(xk(r.schedule))],[`deadline`,s(xk(r.deadline))],[`priority`,xk(r.priority)],[`version`,xk(r.version)]].filter(([,e])=>e),l=e.tags.find(e=>e.name===fw),u=Array.isArray(r.problems)?r.problems.map(xk):[l?.value];return c.length===0&&!l?null:v.jsxs(`section`,{className:`task`,children:[v.jsx(`h2`,{children:P(`task`)}),c.length>0&&v.jsx(`dl`,{children:c.map(([e,t])=>v.jsxs(f.Fragment,{children:[v.jsx(`dt`,{children:P(e)}),v.jsx(`dd`,{children:t})]},e))}),l&&v.jsxs(`div`,{className:`notice`,role:`note`,children:[v.jsx(`b`,{children:P(`incomplete`)}),v.jsx(`ul`,{children:u.map((e,t)=>v.jsx(`li`,{children:e},t))})]})]})}var Ck=864e5;function wk(e,t,n){let r=new Map(n.map(e=>[e.day,e.reads])),i=Math.max(t,...n.map(e=>Date.parse(e.day))),a=[];for(let t=Date.parse(e);t<=i;t+=Ck){let e=new Date(t).toISOString().slice(0,10);a.push({day:e,reads:r.get(e)})}return a}var Tk=160;function Ek({need:{statement:e}}){return e?e.length<=Tk?v.jsx(`code`,{children:e}):v.jsxs(`details`,{children:[v.jsx(`summary`,{children:P(`statement`)}),v.jsx(`code`,{children:e})]}):null}function eA({need:e}){let t=e.callsPerDay?.toLocaleString(uo,{maximumSignificantDigits:2}),n=[t&&(e.observedDays?P(`callsPerDay`,t,e.observedDays):P(`runsPerDay`,t)),e.lastUsedAt&&P(`lastUsed`,_o(e.lastUsedAt)),e.version&&P(`inVersion`,e.version)].filter(Boolean);return n.length>0&&v.jsx(`div`,{className:`quiet`,children:n.join(` · `)})}function tA({list:e}){return v.jsx(x5,{list:e,size:5,children:e=>e.map((e,t)=>v.jsxs(`div`,{className:`need`,children:[e.other&&v.jsx(z,{to:{about:e.other.id},children:v.jsx(ok,{text:e.other.name})}),e.kind===`TASK`&&e.name&&` · ${e.name}`,v.jsx(`div`,{className:`quoted`,children:v.jsx(Ek,{need:e})}),v.jsx(eA,{need:e}),e.doubt&&v.jsx(`div`,{className:`warning`,children:P(`inDoubt`,e.doubt)})]},t))})}function nA({id:e}){let t=R(il,{of:{id:e}}),n=t.data?.needs.needs.map(e=>({...e,other:e.dataStore}))??[],r=gw(t);return n.length+r.length===0?null:v.jsxs(`section`,{className:`usage`,"aria-label":P(`neededTables`),children:[v.jsx(`h2`,{children:P(`neededTables`)}),v.jsx(C5,{notes:r}),v.jsx(tA,{list:n})]})}var rA=[`TABLE`,`VIEW`,`MATERIALIZED_VIEW`],iA=5;function aA({id:e,kind:t}){return[`ENDPOINT`,`API`].includes(t)?v.jsx(nA,{id:e}):v.jsx(oA,{id:e,kind:t})}function oA({id:e,kind:t}){let n=R(tu,{of:{id:e}}),r=n.data?.usage,i=gw(n);return!r?.logged&&(!rA.includes(t)||!r&&i.length===0)?null:v.jsxs(`section`,{className:`usage`,"aria-label":P(`usage`),children:[v.jsx(`h2`,{children:P(`usage`)}),v.jsx(C5,{notes:i}),r?.logged&&v.jsx(sA,{usage:r,now:n.dataUpdatedAt}),r?.logged&&v.jsx(`p`,{children:v.jsx(z,{className:`text-link`,to:xf(e),children:P(`whoRead`)})}),r?.complete&&!r.logged&&v.jsx(`p`,{className:`quiet`,children:P(`notLogged`)}),r&&r.traced.length>0&&v.jsxs(v.Fragment,{children:[v.jsx(`h2`,{children:P(`tracedUse`)}),v.jsx(tA,{list:r.traced})]})]})}function sA({usage:e,now:t}){let n=wk(e.from,t,e.days),r=Math.max(1,...e.days.map(e=>e.reads)),i=P(`loggedDays`,e.days.length,n.length),a=e.columns.slice(0,iA).map(e=>`${e.path} (${e.reads.toLocaleString(uo)})`);return v.jsxs(v.Fragment,{children:[v.jsx(`div`,{className:`days`,role:`img`,"aria-label":i,children:n.map(({day:e,reads:t})=>v.jsx(`i`,{className:t===void 0?`unknown`:``,style:{height:`${100*(t??0)/r}%`},title:`${e}: ${t===void 0?P(`noLog`):t.toLocaleString(uo)}`},e))}),v.jsx(`p`,{className:`quiet`,children:i}),v.jsxs(`dl`,{children:[v.jsx(`dt`,{children:P(`queries`)}),v.jsx(`dd`,{children:e.reads.toLocaleString(uo)}),v.jsx(`dt`,{children:P(`users`)}),v.jsx(`dd`,{children:e.users.toLocaleString(uo)}),e.lastRead&&v.jsxs(v.Fragment,{children:[v.jsx(`dt`,{children:P(`lastRead`)}),v.jsx(`dd`,{children:_o(e.lastRead)})]}),a.length>0&&v.jsxs(v.Fragment,{children:[v.jsx(`dt`,{children:P(`mostRead`)}),v.jsx(`dd`,{children:a.join(`, `)+(e.columns.length>iA?` ${P(`moreProblems`,e.columns.length-iA)}`:``)})]})]}),e.readsOfUnknownColumns>0&&v.jsx(`p`,{className:`warning`,children:P(`unknownColumns`,e.readsOfUnknownColumns)})]})}function cA(e,t=!1){let n=R(ys,{of:e.map(e=>e.id),withDoubts:t},{enabled:e.length>0,refresh:s9});return[new Map(n.data?.health.unhealthy.map(e=>[e.id,e.problems.map(o9)])),n]}function lA({nodes:e,problems:t,inFolder:n=!1,namesakes:r,verdicts:i}){let[a,o,s]=[c7(),h9(),ep()];if(e.length===0)return null;let c=td(e,e=>ed(e,a)),l=td(e,e=>[e.owners.join(`, `)]),u=e.some(l.own),d=e.some(e=>e.description),f=[!n&&c.shared,l.shared].filter(Boolean).join(` · `);return v.jsxs(v.Fragment,{children:[v.jsxs(`table`,{className:`nodes stacking`,children:[v.jsx(`thead`,{children:v.jsxs(`tr`,{children:[v.jsx(`th`,{children:P(`name`)}),v.jsx(`th`,{children:P(`kind`)}),d&&v.jsx(`th`,{children:P(`description`)}),u&&v.jsx(`th`,{children:P(`owner`)})]})}),v.jsx(`tbody`,{children:e.map(e=>{let a=e.__typename===`Column`?e:void 0,f=e.__typename===`DataStore`?[...e.tags,...e.columnTags]:e.tags,p=e.__typename===`DataStore`?e.columns.totalCount:0,m=r?.get(e.id)??0,h=i?.get(e.id),g=a?m>0?{...s,kind:`COLUMN`,filter:a.path}:{of:a.dataStore.id,selected:a.id}:{about:e.id},_=a&&m>0?a.path:n?_u(e.name)[1]:L(e);return v.jsxs(`tr`,{children:[v.jsxs(`td`,{children:[v.jsxs(`span`,{className:`node`,children:[v.jsx(iw,{kind:Su(e)}),v.jsx(z,{to:g,title:e.name,children:v.jsx(ok,{text:_})}),v.jsx(tw,{sensitivity:E7(f,o)}),v.jsx(d9,{problems:t?.get(e.id)??[]})]}),v.jsx(`small`,{children:m>0?P(`inTables`,m+1):c.own(e)})]}),v.jsx(`td`,{className:`quiet`,children:[e.__typename===`Process`?P(`job`):ho(bu(e)),p>0?P(`columnCount`,p):a?.type,h&&P(`probe ${h}`)].filter(Boolean).join(` · `)}),d&&v.jsx(`td`,{children:v.jsx(`span`,{className:`excerpt`,children:nd(e.description)})}),u&&v.jsx(`td`,{children:l.own(e)})]},e.id)})})]}),f&&v.jsx(`small`,{children:P(`allRows`,f)})]})}var uA=f.lazy(()=>pd(()=>import(`./code-CMp3L3mO.js`),__vite__mapDeps([6,7]),import.meta.url));function dA({id:e,named:t}){let n=R(Cl,{of:{id:e}}),{line:r}=ep(),i=n.data?.node;return i?.__typename===`Process`?v.jsxs(`section`,{className:`definition`,children:[t&&v.jsxs(`h2`,{children:[P(`producers`),` `,v.jsx(z,{to:{about:e},children:i.name}),` `,v.jsx(`small`,{children:i.dialect})]}),v.jsx(Sk,{node:i,past:!1}),i.unresolved.length>0&&v.jsx(`p`,{className:`warning`,children:`${P(`unresolved`)}: ${i.unresolved.join(`, `)}`}),i.sql||i.source?v.jsx(f.Suspense,{fallback:v.jsx(b5,{}),children:v.jsxs(`div`,{className:`codes`,children:[i.source&&v.jsx(uA,{title:P(`sourceCode`),...i.source}),i.sql&&v.jsx(uA,{title:P(i.source?`compiledSql`:`sql`),text:i.sql,language:`sql`,job:e,line:Number(r)})]})}):v.jsx(h7,{className:`quiet`,children:P(`noSql`)})]}):v.jsx(C5,{notes:gw(n),busy:n.isLoading})}function fA({store:e}){let t=R(ps,{of:{id:e.id}}),n=t.data?.lineage.nodes.toSorted((e,t)=>e.node.name.localeCompare(t.node.name));return v.jsxs(v.Fragment,{children:[v.jsx(C5,{notes:gw(t),busy:t.isLoading}),n&&[`upstream`,`downstream`].map(r=>{let i=n.filter(e=>e[r]).map(e=>e.node),a=function(e,t,n){let[r,i]=t===`upstream`?[`to`,`from`]:[`from`,`to`];return new Map(n.flatMap(t=>t.probe&&t[r]===e?[[t[i],t.probe]]:[]))}(e.id,r,t.data?.lineage.edges??[]);return v.jsxs(`section`,{children:[v.jsxs(`h2`,{children:[P(r===`upstream`?`madeOf`:`feeds`),` `,v.jsx(m7,{of:i.length})]}),v.jsx(x5,{list:i,children:e=>v.jsx(lA,{nodes:e,verdicts:a})})]},r)}),v.jsx(pA,{title:P(`consumers`),list:e.consumers}),e.storeKind!==`DASHBOARD`&&v.jsx(_k,{id:e.id}),v.jsx(aA,{id:e.id,kind:e.storeKind})]})}function pA({title:e,list:t}){return t.length===0?null:v.jsxs(`section`,{children:[v.jsxs(`h2`,{children:[e,` `,v.jsx(m7,{of:t.length})]}),v.jsx(x5,{list:t.toSorted((e,t)=>e.name.localeCompare(t.name)),children:e=>v.jsx(`ul`,{children:e.map(e=>v.jsx(`li`,{children:v.jsx(z,{to:{about:e.id},title:e.name,children:L(e)})},e.id))})})]})}var mA=30,hA=864e5;function gA({node:e}){let[t]=f.useState(Date.now),n=e=>new Date(t-e*hA).toISOString().slice(0,19)+`Z`,r=R(ms,{of:{id:e.id},since:n(mA)}),i=r.data?.rootCause,a=i?.suspects.flatMap(e=>[e.cause,...e.consequences]).filter(e=>e.kind.startsWith(`CHANGED_`)).toSorted((e,t)=>Date.parse(t.since)-Date.parse(e.since)),o=gw(r);return i&&(i.suspectCount>i.suspects.length||i.suspects.some(e=>e.consequenceCount>e.consequences.length))&&o.push({kind:`cut`,text:P(`moreChanges`)}),v.jsxs(v.Fragment,{children:[v.jsx(`p`,{className:`links`,children:[1,7,mA].map(t=>v.jsx(z,{to:{of:e.id,at:n(t),compare:!0},children:P(`compareDays`,t)},t))}),v.jsxs(`section`,{children:[v.jsx(`h2`,{children:P(`changesUpstream`,mA)}),v.jsx(C5,{notes:o,busy:r.isLoading}),a?.length===0&&v.jsx(h7,{className:`quiet`,children:P(`noneKnown`)}),v.jsx(`ul`,{className:`history-list`,children:a?.map((e,t)=>v.jsxs(`li`,{children:[v.jsx(`time`,{dateTime:e.since,children:_o(e.since)}),v.jsxs(`span`,{children:[v.jsx(z,{to:{about:e.node.id},children:L(e.node)}),` `,e.evidence,` `,v.jsx(np,{finding:e})]})]},t))})]})]})}function _A(e,t){let n=({name:e,column:t})=>`${e} ${t?.toLowerCase()??``}`,r=new Map(t.map(e=>[n(e),e.passed?`passed`:`failed`])),i=new Set(e.map(n)),a=t.filter(e=>!i.has(n(e))).map(({name:e,column:t})=>({name:e,column:t,kind:null,columns:t?[t]:[],arguments:[],sql:null}));return[...e,...a].map(e=>({...e,label:e.kind??e.name,outcome:r.get(n(e))??`unknown`}))}function vA({node:e,isWhole:t}){let[n,r]=_u(e.name),i=R(_c,{of:{id:e.id},at:null}).data?.runs,a=i!==void 0&&i.runs.length+i.writes.length+i.tests.length>0,o=e.tags.filter(e=>e.name!==`lineage-incomplete`&&(e.name!==`title`||e.value!==r)),s=e.tags.find(e=>e.name===fw),c=m9()!==void 0&&e.__typename===`DataStore`&&!e.deletedAt&&!e.restricted,l=e.__typename===`DataStore`&&wD(TD(e)),u=c7()&&e.region,d=e.__typename===`DataStore`,f=R(ds,{of:{id:e.id}},{enabled:d}),p=R(fs,{of:{id:e.id}},{enabled:d}),m=f.data?.node,h=_A(m&&`tests`in m?m.tests:[],p.data?.runs.tests??[]);return oO(r),v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{className:`heading`,children:[v.jsxs(`div`,{children:[v.jsxs(`h1`,{children:[v.jsx(iw,{kind:Su(e),size:20}),` `,r]}),v.jsx(`p`,{className:`quiet`,children:[e.__typename===`Process`&&bu(e)===`UNKNOWN`?P(`job`):ho(bu(e)),l,n.replace(/[./]$/,``),!e.restricted&&e.namespace,u].filter(Boolean).join(` · `)})]}),v.jsxs(z,{className:`action primary`,to:{of:e.id},children:[v.jsx(Ta,{size:14,"aria-hidden":`true`}),` `,P(`lineage`)]}),v.jsx(z,{className:`action`,to:{of:e.id,table:`down`,change:`DROP`},children:P(`impact`)}),!e.restricted&&v.jsx(bA,{node:e,hasFlags:c})]}),e.deletedAt&&v.jsx(`p`,{className:`notice`,children:`${P(`deleted`)}: ${_o(e.deletedAt)}`}),e.restricted&&v.jsx(`p`,{children:P(`restrictedHint`)}),v.jsx(tC,{node:e}),!e.restricted&&v.jsx(yA,{node:e,runs:i,isWhole:t}),v.jsx(ek,{text:e.description}),e.__typename===`Process`&&v.jsx(rE,{id:e.id}),!e.deletedAt&&v.jsx(wT,{id:e.id}),s&&v.jsxs(`p`,{className:`notice`,role:`note`,children:[v.jsx(`b`,{children:P(`incomplete`)}),` `,s.value]}),v.jsx(eO,{node:e,tags:o}),c&&v.jsx(xE,{node:e}),v.jsx(gE,{node:e,editable:!e.restricted}),t&&v.jsx(C5,{notes:gw(f,p)}),v.jsx(SA,{sections:xA(e,a,h)})]})}function yA({node:e,runs:t,isWhole:n}){let[r,i]=[t?.runs[0],t?.writes[0]],a=e.__typename===`DataStore`?e.url:null,o=e.__typename===`DataStore`?e.producers.find(rp):void 0,s=(R(Cl,{of:{id:o?.id??``}},{enabled:o!==void 0}).data?.node)?.tags.filter(e=>e.value&&!e.from&&e.name!==`lineage-incomplete`)??[],{names:c,ofJobs:l}=aO(e),u=c.map(e=>v.jsx(z,{to:{find:`*`,owner:e},children:e},e));l&&u.push(v.jsx(`small`,{children:P(`ownerOfJob`)},``));let d=[[`owner`,u.length>0?u:P(n?`noOwner`:`notKnown`)],[`environment`,xu(e)],[`lastRun`,r&&`${ho(r.state)} · ${go(r.endedAt??r.startedAt)}`],[`lastWritten`,i&&go(i.time)],[`due`,t?.due&&v.jsx(`span`,{title:t.due.why,children:go(t.due.time)})],[`changed`,e.updatedAt&&v.jsxs(v.Fragment,{children:[go(e.updatedAt),` `,v.jsx(tp,{id:e.id,time:e.updatedAt})]})],[`link`,a&&iO(a)?v.jsxs(`a`,{href:a,target:`_blank`,rel:`noreferrer`,children:[a,` `,v.jsx(Tr,{size:12,"aria-hidden":`true`})]}):a]];return v.jsxs(`dl`,{className:`facts`,children:[d.filter(([,e])=>e).map(([e,t])=>v.jsxs(`div`,{children:[v.jsx(`dt`,{children:P(e)}),v.jsx(`dd`,{children:t})]},e)),s.map(({name:e,value:t},n)=>v.jsxs(`div`,{children:[v.jsx(`dt`,{children:e}),v.jsx(`dd`,{children:t})]},n))]})}function bA({node:e,hasFlags:t}){return v.jsxs(ix,{children:[v.jsxs(ox,{className:`action`,children:[v.jsx(Cr,{size:14,"aria-hidden":`true`}),` `,P(`actions`)]}),v.jsx(ux,{children:v.jsx(fx,{className:`popover pane actions`,sideOffset:6,align:`end`,"aria-label":P(`actions`),children:v.jsx(bO,{node:e,hasFlags:t})})})]})}function xA(e,t,n){let r=[],i=(e,t,n,i)=>{n&&r.push({key:e,title:i?`${P(t)} ${i}`:P(t),content:n})},a=e.__typename===`DataStore`?e.partitions.nodes:[];if(e.__typename===`DataStore`){let{id:t,columns:r,producers:a}=e;i(`columns`,`columns`,r.totalCount>0&&v.jsx(fk,{id:t,isWritten:a.length>0,tests:n}),r.totalCount),i(`sql`,`code`,a.length>0&&v.jsx(x5,{list:a,size:3,children:e=>e.map(e=>v.jsx(dA,{id:e.id,named:!0},e.id))})),i(`tests`,`tests`,n.length>0&&v.jsx(sk,{tests:n}),n.length),i(`use`,`inputsAndReaders`,v.jsx(fA,{store:e}))}else e.__typename===`Process`&&(i(`sql`,e.sql||e.source?`code`:`task`,v.jsx(dA,{id:e.id,named:!1})),i(`use`,`readsAndWrites`,e.reads.length+e.writes.length>0&&v.jsxs(v.Fragment,{children:[v.jsx(pA,{title:P(`reads`),list:e.reads}),v.jsx(pA,{title:P(`writes`),list:e.writes})]})),i(`plan`,`operators`,e.plan.length>0&&v.jsx(gD,{process:e.id,plan:e.plan})));return i(`runs`,`runsTab`,(t||a.length>0)&&v.jsxs(v.Fragment,{children:[t&&v.jsx(yT,{id:e.id,chart:e.__typename===`Process`},e.id),a.length>0&&v.jsxs(`section`,{children:[v.jsx(`h2`,{children:P(`partitions`)}),a.map((e,t)=>v.jsx(`div`,{children:e.name},t))]})]})),i(`history`,`history`,!e.deletedAt&&!e.restricted&&v.jsx(gA,{node:e})),i(`sources`,`reportedBy`,!e.restricted&&v.jsx(bD,{node:e,editable:!0,always:!0})),r}function SA({sections:e}){let{tab:t}=ep(),n=e.find(e=>e.key===t)??e[0];return n?v.jsxs(t5,{value:n.key,onValueChange:e=>hf({tab:e},!0),children:[v.jsx(r5,{className:`tabs`,"aria-label":P(`details`),children:e.map(e=>v.jsx(a5,{value:e.key,children:e.title},e.key))}),e.map(e=>v.jsx(s5,{value:e.key,className:`tab`,children:e.content},e.key))]}):null}function CA({brief:e=!1}){return(R(nu,{}).data?.regions.flatMap(e=>e.sources??[])??[]).map(({name:t,description:n},r)=>n&&v.jsxs(`section`,{className:`overview`,children:[v.jsx(`h2`,{children:t}),e?v.jsxs(`p`,{className:`description`,children:[nd(n),` … `,v.jsx(z,{to:{browse:`DATASTORE`},children:P(`showAll`)})]}):v.jsx(ek,{text:n})]},r))}function wA({kind:e,tiles:t}){return t.length===0?null:v.jsx(`ul`,{className:`folders`,children:t.map(({path:t,count:n})=>v.jsx(`li`,{children:v.jsxs(z,{to:iu(e,t),children:[v.jsx(ci,{size:15,"aria-hidden":`true`}),` `,v.jsx(ok,{text:t.at(-1)||`–`}),v.jsx(m7,{of:n})]})},t.at(-1)))})}var TA=24,EA=200,ej=e=>e.reduce((e,{count:t})=>e+t,0);async function tj(e){let{browse:t}=await xd(os,{kind:`DATASTORE`,path:e.path,first:EA}),n=t.nodes.flatMap(({name:t,count:n,node:r})=>r?[]:{path:[...e.path,t],count:n});return t.totalCount<=EA&&2*ej(n)>e.count?n:[e]}async function nj(e){let t=e;for(let e of[1,2]){if(t.filter(t=>t.path.length===e).length>TA)break;t=(await Promise.all(t.map(t=>t.path.length===e?tj(t):[t]))).flat()}return t}function rj({servers:e}){let{data:t=e,isLoading:n}=sn({queryKey:[`schemas`,e],queryFn:()=>nj(e)});return n?v.jsx(b5,{}):[...Cu(t,e=>JSON.stringify(e.path.slice(0,-1)))].sort(([,e],[,t])=>ej(t)-ej(e)).map(([e,t])=>{let n=t[0].path.slice(0,-1);return v.jsxs(`section`,{children:[n.length>0&&v.jsxs(`h2`,{children:[v.jsx(z,{to:iu(`DATASTORE`,n),children:n.at(-1)||`–`}),` `,n.length>1&&v.jsx(`small`,{children:n[0]})]}),v.jsx(wA,{kind:`DATASTORE`,tiles:t})]},e)})}function ij({kind:e,path:t}){let[n,r]=rT([e,t],200),i=R(ss,{kind:e,path:t,first:n},{keep:!0,refresh:e=>su(e?.browse.doubts)}),a=i.data?.browse,o=a?.nodes.flatMap(e=>e.node??[])??[],[s,c]=cA(o),l=t.at(-1)??P(`tree ${e}`);if(oO(l),i.error&&!a)return v.jsx(S5,{error:i.error,retry:()=>void i.refetch()});if(!a)return v.jsx(b5,{});let u=a.nodes.flatMap(({name:e,count:n,node:r})=>r?[]:{path:[...t,e],count:n}),d=e===`DATASTORE`&&t.length===0&&!i.isPlaceholderData;return v.jsxs(v.Fragment,{children:[v.jsxs(`div`,{children:[t.length>0&&v.jsx(aj,{kind:e,path:t.slice(0,-1)}),v.jsx(`h1`,{children:l||`–`})]}),v.jsx(C5,{notes:gw(i,c),busy:i.isPlaceholderData}),a.totalCount===0&&a.complete&&v.jsx(`p`,{className:`quiet`,children:P(`emptyFolder`)}),d&&v.jsx(CA,{}),d?v.jsx(rj,{servers:u}):v.jsx(wA,{kind:e,tiles:u}),v.jsx(lA,{nodes:o,problems:s,inFolder:!0}),v.jsx(iT,{left:a.totalCount-a.nodes.length,length:n,grow:r})]})}function aj({kind:e,path:t}){return v.jsxs(`p`,{className:`breadcrumbs`,children:[v.jsx(z,{to:iu(e,[]),children:P(`tree ${e}`)}),t.map((n,r)=>v.jsxs(f.Fragment,{children:[` / `,v.jsx(z,{to:iu(e,t.slice(0,r+1)),children:n||`–`})]},r))]})}var oj=({reason:e,path:t})=>t.reduce((e,t)=>`path`in t?e.replaceAll(`${t.name}#${t.path}`,()=>Eu(t.name,t.path)):e,e);function sj({text:e,number:t,estimated:n},r,i){let a=t===null?e:cj(t,r,i);return a===null?`–`:n?`~${a}`:a}function cj(e,t,n){switch(t){case`PERCENT`:return e.toLocaleString(n,{style:`percent`,maximumFractionDigits:1});case`SECONDS`:return e<10?`${e.toLocaleString(n,{maximumFractionDigits:2})}s`:aT(e*1e3);case`TIME`:return new Date(e*1e3).toLocaleString(n,{dateStyle:`medium`,timeStyle:`short`,hourCycle:`h23`});default:return e.toLocaleString(n,Math.abs(e)<1?{maximumSignificantDigits:2}:{maximumFractionDigits:2})}}function lj({columns:e,rows:t},n){let r=e=>(e?.text??e?.number??null)!==null;return e.map((e,t)=>({...e,index:t})).filter(({key:e})=>e!==`column_names`).filter(({key:e,index:i})=>e===n||t.some(e=>r(e.cells[i])))}function uj(e,t,n){let r=n!==`TEXT`;return e.sort===t?e.descending===r?{sort:t,descending:!r}:{sort:``,descending:!1}:{sort:t,descending:r}}var dj=e=>e.__typename===`Column`?[e.dataStore.id]:e.__typename===`DataStore`?[e.id]:[];function fj(e,t){let n=[...new Set([...t,e].flatMap(dj))],r=n.length>1?n:[];return e.__typename===`Column`?{of:e.dataStore.id,selected:e.id,trail:r}:{of:e.id,trail:r}}var pj=e=>e.map(e=>{let[t=``,...n]=e.split(`=`);return{name:t,value:n.join(`=`)}});function mj({columns:e,rows:t}){let n=({text:t,number:n},r)=>n===null?t??``:e[r]?.type===`TIME`?new Date(n*1e3).toISOString():String(n),r=t=>e.filter((e,n)=>t.cells[n]?.estimated).map(e=>e.key);return[[`kind`,`namespace`,`name`,...e.map(e=>e.key),`estimated`,`reason`,`owners`,`path`],...t.map(e=>[e.kind,e.namespace??``,e.name,...e.cells.map(n),r(e).join(` `),e.reason,e.node?.owners.join(`, `)??``,e.path.map(e=>e.name+(`path`in e?`#`+e.path:``)).join(` → `)])]}var hj=mo({namespace:[`Namespace`,`名前空間`,`命名空间`],otherFigures:[`Other figures`,`その他の指標`,`其他指标`],understood:[`Written tables with known inputs and no doubts`,`ソースが判明し疑義のない書き込み先テーブル`,`来源明确且无疑点的被写入表`],notAll:[`in what could be checked`,`（確認できた範囲）`,`（限于已检查的部分）`],lastDays:[`last {0} {day|days}`,`過去 {0} 日間`,`过去 {0} 天`],figuresWithout:[`Without region {0}:`,`リージョン {0} を除く:`,`不含区域 {0}：`],certain:[`traced`,`追跡済み`,`已追踪`],possible:[`possible`,`可能性あり`,`可能`],lookForMore:[`Look for more personal data`,`ほかの個人データを探す`,`查找更多个人数据`],untick:[`Clear a checkbox to exclude that column. It will not get the tag or pass it downstream.`,`チェックを外したカラムは例外になり、タグは付かず、下流にも伝わりません。`,`取消勾选即设为例外：该字段不会获得标签，也不会向下游传递。`],suggestions:[`Judging by their names or descriptions, these columns may also hold personal data. Select the ones that do.`,`名前や説明から、次も個人データの可能性があります。該当するものを選んでください。`,`从名称或描述看，以下字段也可能是个人数据。请勾选确属的字段。`],noSuggestions:[`No other name or description suggests personal data.`,`ほかに個人データらしい名前や説明はありません。`,`没有其他名称或描述像个人数据。`],accept:[`Tag the selected columns`,`選んだカラムにタグを付ける`,`标记勾选的字段`]}),gj=e=>e.replaceAll(`-`,` `);function _j({options:e,kinds:t,children:n,status:r}){let i=ep(),[a,o]=f.useState(i.options.length>0),s=pj(i.options).find(e=>e.name===`days`)?.value??e.find(e=>e.name===`days`)?.default,c=t.find(e=>e.name===i.kind);return v.jsxs(`div`,{className:`selection`,children:[v.jsxs(`div`,{className:`fields`,children:[(t.length>1||i.kind)&&v.jsxs(`label`,{children:[P(`kind`),v.jsxs(`select`,{value:i.kind,onChange:e=>hf({kind:e.target.value}),children:[v.jsx(`option`,{value:``,children:P(`all`)}),i.kind&&!c&&v.jsx(`option`,{value:i.kind,children:gj(i.kind)}),t.map(e=>v.jsx(`option`,{value:e.name,children:gj(e.name)},e.name))]})]}),[`owner`,`namespace`].filter(e=>i[e]||e===(i.report===`owners`?`namespace`:`owner`)).map(e=>v.jsxs(`label`,{children:[e===`owner`?P(`owner`):hj(`namespace`),v.jsx(bj,{type:`search`,value:i[e],placeholder:P(`all`),apply:t=>hf({[e]:t})})]},e)),n]}),e.length>0&&v.jsxs(`details`,{className:`options`,open:a,onToggle:e=>o(e.currentTarget.open),children:[v.jsxs(`summary`,{children:[v.jsx(`span`,{children:P(`options`)}),` `,s&&v.jsx(`small`,{children:hj(`lastDays`,Number(s))})]}),v.jsx(`div`,{className:`fields`,children:e.map(e=>v.jsx(yj,{option:e},e.name))})]}),r,c&&v.jsx(`p`,{className:`quiet kind`,children:c.description})]})}function vj(){let{tag:e}=ep(),{definitions:t=[],levels:n=[]}=m9()??{},r=t.map(e=>e.name);return r.length===0&&!e?null:v.jsxs(`label`,{children:[P(`tag`),v.jsxs(`select`,{value:e,onChange:e=>hf({tag:e.target.value}),children:[v.jsx(`option`,{value:``,children:P(`all`)}),[...new Set([...r,...n,e])].filter(Boolean).map(e=>v.jsx(`option`,{children:e},e))]})]})}function yj({option:{name:e,description:t,choices:n,default:r}}){let{options:i}=ep(),a=pj(i).find(t=>t.name===e)?.value??r,o=t=>{let n=i.filter(t=>!t.startsWith(`${e}=`));hf({options:t===``||t===r?n:[...n,`${e}=${t}`]})};return v.jsxs(`label`,{title:t,children:[gj(e),n.length>0?v.jsx(`select`,{value:a,onChange:e=>o(e.target.value),children:n.map(e=>v.jsx(`option`,{children:e},e))}):v.jsx(bj,{type:`number`,min:0,value:a,apply:o})]})}function bj({value:e,apply:t,...n}){let[r,i]=f.useState(null),a=n=>{i(null),n.trim()!==e&&t(n.trim())};return v.jsx(`input`,{...n,value:r??e,onChange:e=>n.type===`search`&&e.target.value===``?a(``):i(e.target.value),onBlur:e=>a(e.target.value),onKeyDown:e=>e.key===`Enter`&&a(e.currentTarget.value)})}var xj=[`TABLE`,`VIEW`,`COLUMN`,`JOB`,`TOPIC`,`FILE`,`DASHBOARD`,`METRIC`,`PAGE`,`ENDPOINT`];function Sj(){let e=ep(),t=e.find===`*`?``:e.find,n=Sw(t),r=e.tag||n.tag,i={...n,...function(e,t){return e===`COLUMN`||e===`JOB`?{kinds:[e===`JOB`?`PROCESS`:e],type:null}:{kinds:e||!t?[`DATASTORE`,`PROCESS`]:null,type:e||null}}(e.kind||(n.type??``).toUpperCase(),n.text!==``||r!==null),owner:e.owner||n.owner,tag:r},[a,o]=rT([i,e.unhealthy,e.filter],e.unhealthy||e.filter?1e3:100),s=R(cs,{...i,first:a,counted:!0},{keep:!0,refresh:e=>e?.search.indexing?3e3:0}),c=s.data?.search,l=c?.edges.map(e=>e.node)??[],u=new Map(c?.edges.map(e=>[e.node.id,e.namesakes])),[d,f]=cA(l,e.unhealthy);oO(t,P(`searchResults`));let p=l.filter(t=>!e.filter||`path`in t&&t.path.toLowerCase()===e.filter.toLowerCase()),m=p.filter(t=>!e.unhealthy||d.has(t.id)),{first:h,unseen:g}=e9(m,r),_=e.unseen?[...h,...g]:h,y=gw(s,f);c?.indexing&&y.push({kind:`cut`,text:P(`indexing`)}),e.unhealthy&&c?.pageInfo.hasNextPage&&y.push({kind:`cut`,text:P(`checkedFirst`,a)}),p.length<l.length&&y.push({kind:`info`,text:P(`otherNames`,l.length-p.length),action:()=>hf({filter:``})}),y.push(...tD(e,g.length,g.length>0,hf));let b=s.isPlaceholderData||e.unhealthy&&f.isLoading,x=e.unhealthy||e.filter!==``,S=d7().length>0,C=x?c?.pageInfo.hasNextPage?null:m.length:c?.totalCount??null;return v.jsxs(v.Fragment,{children:[v.jsx(`h1`,{children:P(`searchResults`)}),v.jsx(Cj,{typed:t,found:l.flatMap(e=>e.__typename===`DataStore`?e.storeKind:[])}),v.jsx(C5,{notes:y,busy:b}),!c&&(s.error?v.jsx(S5,{error:s.error,retry:()=>void s.refetch()}):v.jsx(b5,{})),c&&!b&&v.jsx(`p`,{className:`quiet`,role:`status`,children:C===null||S?P(`atLeastMatches`,C??m.length):P(`matches`,C)}),c&&c.similar.length>0&&v.jsx(`p`,{className:`warning`,children:P(`nearNames`)}),v.jsx(lA,{nodes:_.length>0?_:c?.similar??[],problems:d,namesakes:u}),c?.pageInfo.hasNextPage&&v.jsx(iT,{left:c.totalCount?c.totalCount-l.length:null,length:a,grow:o})]})}function Cj({typed:e,found:t}){let n=ep();return v.jsxs(`div`,{className:`fields`,children:[v.jsxs(`label`,{children:[P(`words`),v.jsx(bj,{type:`search`,value:e,apply:e=>hf({find:e||`*`,filter:``})})]}),v.jsxs(`label`,{children:[P(`kind`),v.jsxs(`select`,{value:n.kind,onChange:e=>hf({kind:e.target.value,filter:``}),children:[v.jsx(`option`,{value:``,children:P(`all`)}),[...new Set([...xj,...t,n.kind])].filter(Boolean).map(e=>v.jsx(`option`,{value:e,children:e===`JOB`?P(`job`):ho(e)},e))]})]}),v.jsxs(`label`,{children:[P(`owner`),v.jsx(bj,{type:`search`,value:n.owner,placeholder:P(`all`),apply:e=>hf({owner:e})})]}),v.jsxs(`label`,{children:[P(`tag`),v.jsx(bj,{type:`search`,value:n.tag,placeholder:P(`all`),apply:e=>hf({tag:e})})]}),v.jsxs(`label`,{children:[v.jsx(`input`,{type:`checkbox`,checked:n.unhealthy,onChange:e=>hf({unhealthy:e.target.checked})}),P(`onlyProblems`)]})]})}var wj=40,Tj=360;function Ej({storageKey:e,standard:t}){try{return Number(localStorage.getItem(e))||t}catch{return t}}function eM(e,t,n=0){let{side:r,storageKey:i,standard:a,narrowest:o}=e,s=()=>Math.max(o,innerWidth-Tj),c=e=>Math.round(Math.max(o,Math.min(s(),e))),[l,u]=f.useState(),d=l??c(Math.max(Ej(e),n)),p=e=>{u(c(e));try{localStorage.setItem(i,String(c(e)))}catch{}},m=e=>{let t=r===`left`?wj:-40,n={ArrowLeft:d-t,ArrowRight:d+t,Home:o,End:s()}[e.key];n!==void 0&&(e.preventDefault(),p(n))},h=e=>r===`left`?e:innerWidth-e;return[d,v.jsx(`div`,{role:`separator`,"aria-orientation":`vertical`,"aria-label":t,"aria-valuenow":d,"aria-valuemin":o,"aria-valuemax":s(),tabIndex:0,onKeyDown:m,onDoubleClick:()=>p(a),onPointerDown:e=>e.currentTarget.setPointerCapture(e.pointerId),onPointerMove:e=>e.currentTarget.hasPointerCapture(e.pointerId)&&p(h(e.clientX))})]}var tM={side:`right`,storageKey:`paneWidth`,standard:360,narrowest:280};function nM({label:e,wide:t,children:n}){let[r,i]=eM(tM,P(`paneWidth`),t?innerWidth/2:0);return v.jsxs(`aside`,{className:`side`,"aria-label":e,style:{"--width":`${r}px`},children:[i,v.jsx(`div`,{className:`pane`,tabIndex:-1,ref:of,children:n})]})}var rM={side:`left`,storageKey:`treeWidth`,standard:300,narrowest:200};function iM({place:e}){let[t,n]=eM(rM,P(`treeWidth`));return v.jsxs(`nav`,{className:`side browse`,"aria-label":P(`browse`),style:{"--width":`${t}px`},children:[v.jsxs(`div`,{className:`tree`,onKeyDown:aM,children:[v.jsx(`button`,{className:`skip`,onClick:()=>document.querySelector(`article`)?.focus(),children:P(`skipTree`)}),v.jsx(`div`,{className:`kinds`,children:[`DATASTORE`,`PROCESS`].map(t=>v.jsx(z,{to:iu(t,[]),"aria-current":t===e.kind,children:P(`tree ${t}`)},t))}),v.jsx(dM,{path:[],place:e,width:t},e.kind)]}),n]})}function aM(e){let t=e.target.closest(`.folder, .leaf`),n=[...e.currentTarget.querySelectorAll(`.folder, .leaf`)],r=t?.querySelector(`button`);if(!(e.altKey||e.metaKey||!e.key.startsWith(`Arrow`))){if(e.preventDefault(),e.key===`ArrowDown`||e.key===`ArrowUp`){let r=n[(t?n.indexOf(t):-1)+(e.key===`ArrowDown`?1:-1)];(r?.querySelector(`a`)??r)?.focus()}else r?.ariaExpanded===String(e.key===`ArrowLeft`)&&r.click()}}var oM=e=>e?.scrollIntoView({block:`nearest`}),sM=500,[cM,lM,uM]=[13,14,64];function dM({path:e,place:t,width:n}){let r=R(os,{kind:t.kind,path:e,first:sM},{refresh:e=>su(e?.browse.doubts)}),{nodes:i=[],totalCount:a=0}=r.data?.browse??{},o=c7(),s=n-uM-lM*e.length,c=f.useMemo(()=>function(e,t){let n=e.filter(e=>TC(e,cM)>t),r=fC(n,e=>TC(e,cM)<=t);return new Map(n.map(e=>[e,EC(r.get(e)??e,t,cM)]))}(r.data?.browse.nodes.map(e=>e.name)??[],s),[r.data,s]),l=e=>[e-1,e+1].some(t=>i[t]?.node&&i[t].name===i[e].name);return v.jsxs(v.Fragment,{children:[(e.length===0||r.error)&&v.jsx(C5,{notes:gw(r),busy:r.isLoading}),v.jsxs(`ul`,{children:[i.map(({name:r,count:i,node:s},u)=>s?v.jsx(`li`,{children:v.jsxs(z,{className:`leaf`,to:{about:s.id},title:r,"aria-label":c.has(r)?r:void 0,"aria-current":s.id===t.node&&`page`,ref:s.id===t.node?oM:void 0,children:[v.jsx(iw,{kind:s.__typename===`DataStore`?s.storeKind:`JOB`,size:14}),v.jsx(`span`,{children:c.get(r)??r}),o&&l(u)&&v.jsx(`small`,{children:s.region})]})},s.id):v.jsx(fM,{path:[...e,r],count:i,place:t,alone:a===1,width:n},r)),a>i.length&&v.jsx(`li`,{children:v.jsx(z,{className:`leaf`,to:iu(t.kind,e),children:P(`more`,a-i.length)})})]})]})}function fM({path:e,count:t,place:n,alone:r,width:i}){let a=ou(n.path,e),[o,s]=f.useState({open:a||r,onTheWay:a});o.onTheWay!==a&&s({open:o.open||a,onTheWay:a});let c=e.at(-1),l=e.length===1?CD(TD({platform:null,namespace:c})):void 0,u=o.open?cr:ur,d=a&&n.path.length===e.length&&!n.node;return v.jsxs(`li`,{children:[v.jsxs(`div`,{className:`folder`,children:[v.jsx(`button`,{"aria-expanded":o.open,"aria-label":c||`–`,onClick:()=>s({open:!o.open,onTheWay:a}),children:v.jsx(u,{size:14,"aria-hidden":`true`})}),v.jsxs(z,{to:iu(n.kind,e),title:c,"aria-current":d&&`page`,ref:d?oM:void 0,children:[l?.name&&v.jsx(`b`,{children:l.name}),v.jsx(`span`,{children:(l?mu(c):c)||`–`}),v.jsx(m7,{of:t})]})]}),o.open&&v.jsx(dM,{path:e,place:n,width:i})]})}function pM(){let e=ep(),t=R(Cl,{of:{id:e.about}},{enabled:e.about!==``}),n=e.about?t.data?.node:void 0,r=n?.__typename===`Process`,i=R(ru,{of:{id:e.about}},{enabled:r}).data?.node?.facets?.task,a=r&&i?.file;f.useEffect(()=>{n?.__typename===`Column`?hf({about:n.dataStore.id,tab:`columns`,filter:n.path},!0):n&&xw(n)},[n]);let o=e.browse===`PROCESS`||o7(e.about)?`PROCESS`:`DATASTORE`,s=n?I(n,typeof a==`string`?a:``):au(e),c={kind:o,path:s,node:e.about};return v.jsxs(`main`,{className:`catalog`,children:[v.jsx(iM,{place:c}),v.jsx(`article`,{className:`pane`,tabIndex:-1,ref:of,children:e.find?v.jsx(Sj,{}):e.about?t.error&&!n?v.jsx(S5,{error:t.error,retry:()=>void t.refetch()}):n===null?v.jsx(h7,{className:`empty`,children:P(`notFound`)}):!n||n.__typename===`Column`?v.jsx(b5,{}):v.jsxs(v.Fragment,{children:[v.jsx(C5,{notes:gw(t)}),v.jsx(vA,{node:n,isWhole:!t.data?.warning})]}):v.jsx(ij,{kind:o,path:s})},e.about||(e.find?`find`:e.folder.join(` `)))]})}var mM=matchMedia(`(prefers-color-scheme: dark)`);function hM(){try{return localStorage.getItem(`theme`)}catch{return null}}var gM=(e=hM()??(mM.matches?`dark`:`light`))=>{document.documentElement.dataset.theme=e};gM(),mM.addEventListener(`change`,()=>gM());function _M(){let e=document.documentElement.dataset.theme===`dark`?`light`:`dark`;gM(e);try{localStorage.setItem(`theme`,e)}catch{}}var vM=f.lazy(()=>pd(()=>import(`./platform-D8gTHuuu.js`).then(e=>({default:e.Platform})),__vite__mapDeps([8,9,10,11,12]),import.meta.url)),yM=f.lazy(()=>pd(()=>import(`./lineage-DS8CuXvn.js`).then(e=>({default:e.Lineage})),__vite__mapDeps([13,10,9,11,14,15,16,17]),import.meta.url)),bM=f.lazy(()=>pd(()=>import(`./affected-QWwC2wwm.js`).then(e=>({default:e.Affected})),__vite__mapDeps([18,19,14,16,15,9]),import.meta.url)),xM=f.lazy(()=>pd(()=>import(`./deadlines-DgRvqAgc.js`).then(e=>({default:e.Deadlines})),__vite__mapDeps([20,21,22,23]),import.meta.url)),SM=f.lazy(()=>pd(()=>import(`./reports-DdtYpoG1.js`).then(e=>({default:e.Reports})),__vite__mapDeps([24,16,12,11]),import.meta.url)),CM=f.lazy(()=>pd(()=>import(`./table-CdCVnKYj.js`).then(e=>({default:e.LineageTable})),__vite__mapDeps([25,19,16,15,9]),import.meta.url)),wM=f.lazy(()=>pd(()=>import(`./incidents-BModLrIB.js`).then(e=>({default:e.Incidents})),__vite__mapDeps([26,1,2,27]),import.meta.url)),TM=f.lazy(()=>pd(()=>import(`./operations-C0AE-dN5.js`).then(e=>({default:e.Operations})),__vite__mapDeps([28,27,1,2,22,23,5,4]),import.meta.url));function EM(e){return e.report?v.jsx(SM,{}):e.deadline?v.jsx(xM,{}):e.incidents?v.jsx(wM,{}):e.operations?v.jsx(TM,{}):e.about||e.browse||e.find?v.jsx(pM,{}):e.of?e.table===`down`?v.jsx(bM,{}):e.table?v.jsx(CM,{}):v.jsx(yM,{}):null}var eN=[{name:`browse`,Icon:ii,open:()=>Cf({browse:`DATASTORE`})},{name:`incidents`,Icon:da,open:()=>Cf({incidents:!0})},{name:`deadlines`,Icon:Cn,open:()=>vf(`*`)},{name:`reports`,Icon:gr,open:()=>Tf(`*`)},{name:`operations`,Icon:aa,open:()=>Cf({operations:`cluster`})}];function tN(){let e=ep(),t=[`of`,`about`].find(t=>e[t]&&!a7(e[t])),n=t?v.jsx(s7,{field:t,name:e[t],children:EM(e)}):EM(e);return v.jsxs(v.Fragment,{children:[v.jsxs(`header`,{children:[v.jsxs(`a`,{href:location.pathname,className:`logo`,onClick:e=>{!e.metaKey&&!e.ctrlKey&&(e.preventDefault(),Ef())},children:[v.jsx(`svg`,{width:`20`,height:`20`,viewBox:`0 0 32 32`,"aria-hidden":`true`,children:v.jsx(`path`,{d:`M4 8c8 0 8 8 12 8s4-8 12-8M4 24c8 0 8-8 12-8s4 8 12 8`,fill:`none`,stroke:`currentColor`,strokeWidth:`3`,strokeLinecap:`round`})}),`headwater`]}),n&&v.jsx(ww,{}),v.jsx(`span`,{className:`space`}),v.jsx(Ew,{}),eN.filter(({name:e})=>!0).map(({name:e,Icon:t,open:n})=>v.jsxs(`button`,{className:`to-section to-${e}`,onClick:n,"aria-label":P(e),children:[v.jsx(t,{size:16,"aria-hidden":`true`}),` `,v.jsx(`span`,{children:P(e)})]},e)),v.jsx(`a`,{href:`graphiql`,className:`quiet`,children:P(`editor`)}),v.jsx(`select`,{value:uo,onChange:e=>function(e){localStorage.setItem(`language`,e),location.reload()}(e.target.value),"aria-label":P(`language`),children:Object.entries(lo).map(([e,t])=>v.jsx(`option`,{value:e,children:t},e))}),v.jsx(`span`,{className:`quiet zone`,title:P(`timesIn`,bo),children:bo.split(`/`).at(-1).replaceAll(`_`,` `)}),v.jsx(r7,{}),v.jsx(`button`,{onClick:_M,"aria-label":P(`theme`),title:P(`theme`),children:v.jsx(pa,{size:16,"aria-hidden":`true`})}),v.jsx(h5,{})]}),v.jsx(p7,{children:v.jsx(T5,{resetOn:e,children:v.jsx(f.Suspense,{fallback:v.jsx(b5,{}),children:n??v.jsx(vM,{})})})})]})}var nN=new URLSearchParams(location.search).has(`of`)&&pd(()=>import(`./lineage-DS8CuXvn.js`).then(e=>{yM=e.Lineage}),__vite__mapDeps([13,10,9,11,14,15,16,17]),import.meta.url);Promise.allSettled([nN,document.fonts.load(`13px "Inter Variable"`)]).then(()=>oo.createRoot(document.getElementById(`page`)).render(v.jsx(f.StrictMode,{children:v.jsx(x,{client:wd,children:v.jsx(p9,{children:v.jsx(tN,{})})})})));export{EE as $,vf as $n,vs as $r,m7 as $t,sO as A,go as Ai,bg as An,_u as Ar,hS as At,CD as B,gi as Bi,Tp as Bn,xs as Br,h9 as Bt,rk as C,dc as Ci,d1 as Cn,pu as Cr,EC as Ct,hO as D,as as Di,x_ as Dn,yu as Dr,eC as Dt,yO as E,Tl as Ei,y_ as En,du as Er,tC as Et,iO as F,bo as Fi,oh as Fn,hs as Fr,dS as Ft,cD as G,sn as Gi,z as Gn,fc as Gr,u9 as Gt,gD as H,br as Hi,tp as Hn,yc as Hr,s9 as Ht,rO as I,mo as Ii,ym as In,tl as Ir,TS as It,iD as J,d as Ji,Sf as Jn,Es as Jr,i9 as Jt,lD as K,an as Ki,uf as Kn,bs as Kr,r9 as Kt,eO as L,io as Li,mm as Ln,hl as Lr,mS as Lt,lO as M,uo as Mi,dg as Mn,iu as Mr,fS as Mt,oO as N,P as Ni,Th as Nn,su as Nr,wS as Nt,fO as O,vo as Oi,b_ as On,hu as Or,ES as Ot,aO as P,ho as Pi,vh as Pn,ec as Pr,CS as Pt,tD as Q,hf as Qn,nl as Qr,_7 as Qt,TD as R,Ta as Ri,um as Rn,gs as Rr,vS as Rt,ik as S,wl as Si,l1 as Sn,Su as Sr,tw as St,bO as T,Tc as Ti,__ as Tn,bu as Tr,xC as Tt,dD as U,M as Ui,np as Un,vc as Ur,o9 as Ut,bD as V,Tr as Vi,B as Vn,ll as Vr,m9 as Vt,uD as W,cn as Wi,ip as Wn,pc as Wr,a9 as Wt,eD as X,s as Xi,yf as Xn,vl as Xr,E7 as Xt,aD as Y,o as Yi,gf as Yn,dl as Yr,C7 as Yt,nD as Z,l as Zi,bf as Zn,cl as Zr,g7 as Zt,Ek as _,ml as _i,Cb as _n,Cu as _r,gw as _t,gj as a,pl as ai,C5 as an,bd as ar,wT as at,ok as b,bc as bi,Tv as bn,xu as br,aw as bt,lj as c,us as ci,ix as cn,wd as cr,aT as ct,pj as d,tc as di,ox as dn,pd as dr,iT as dt,yl as ei,h7 as en,_f as er,xE as et,fj as f,ul as fi,m8 as fn,Eu as fr,rT as ft,eA as g,fl as gi,yb as gn,ed as gr,fw as gt,aA as h,cs as hi,_b as hn,td as hr,xw as ht,vj as i,gl as ii,b5 as in,nf as ir,rE as it,cO as j,_o as ji,gg as jn,cu as jr,SS as jt,uO as k,yo as ki,n_ as kn,mu as kr,xS as kt,sj as l,al as li,fx as ln,xd as lr,oT as lt,CA as m,nc as mi,l8 as mn,L as mr,ww as mt,_j as n,xl as ni,c7 as nn,Tf as nr,gE as nt,hj as o,Sl as oi,x5 as on,_d as or,yT as ot,oj as p,rc as pi,_8 as pn,nd as pr,tT as pt,sD as q,_ as qi,wf as qn,Cl as qr,n9 as qt,bj as r,El as ri,S5 as rn,ep as rr,aE as rt,mj as s,sl as si,f5 as sn,vd as sr,dT as st,nM as t,_s as ti,d7 as tn,Cf as tr,bE as tt,uj as u,Sc as ui,ux as un,R as ur,lT as ut,Sk as v,xc as vi,mb as vn,vu as vr,dw as vt,ek as w,uc as wi,f1 as wn,lu as wr,TC as wt,ak as x,nu as xi,C1 as xn,fu as xr,nw as xt,_k as y,mc as yi,n2 as yn,uu as yr,iw as yt,wD as z,vi as zi,dm as zn,rl as zr,g9 as zt};